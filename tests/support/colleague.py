"""One record of every kind at the office's mobile number. Each function takes the office and a name."""

import uuid

from django.utils import timezone

from council.models import Institution
from ideas.models import IdeaDraft
from market.models import BuyerApplication
from members.models import RegistrationDraft
from notices.models import Follower
from post.services import send_later
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.support import build
from tests.support.succession import MOBILE
from tests.trainings import build_jobs, build_trainings
from trainings.models import EnrolmentRequest
from trainings.services.learners import learner_of

PHONE = "09161234567"


def seat(office, name):
    return build.seat(name, mobile=MOBILE)


def institution_contact(office, name):
    Institution.objects.filter(pk=office.buyer.pk).update(contact_person=name, contact_phone=PHONE)
    return office.buyer


def idea(office, name):
    return build_ideas.idea(name=name, contact=MOBILE)


def idea_draft(office, name):
    return IdeaDraft.objects.create(contact=MOBILE, confirmed_at=timezone.now(), payload={"name": [name]})


def buyer_application(office, name):
    return BuyerApplication.objects.create(name=name, contact=MOBILE)


def enquiry(office, name):
    return office.firm.enquiries.create(name=name, contact=MOBILE, text="A question")


def firm_contact(office, name):
    return build_firms.firm(contact_person=name, contact_email="", contact_phone=PHONE)


def registration_draft(office, name):
    payload = {"contacts": {"contact_person": [name]}}
    return RegistrationDraft.objects.create(contact=MOBILE, confirmed_at=timezone.now(), payload=payload)


def job_application(office, name):
    return build_jobs.application(build_jobs.vacancy(office.firm), MOBILE, full_name=name)


def course_invitation(office, name):
    fields = {"course": build_trainings.course(), "firm": office.firm, "invited_by": office.clerk}
    return EnrolmentRequest.objects.create(full_name=name, contact=MOBILE, **fields)


def teacher(office, name):
    return build_trainings.course(teacher=name, teacher_contact=MOBILE)


def learner(office, name):
    """Enrolling at an address links the learner to the account that has it."""
    return learner_of(full_name=name, contact=MOBILE)


def follower(office, name):
    return Follower.objects.create(pk=uuid.uuid4(), contact=MOBILE)


def firm_invitation(office, name):
    return office.firm.invitations.create(contact=MOBILE, invited_by=office.clerk, expires_at=timezone.now())


def old_message(office, name):
    """Earlier releases stored no kind."""
    return send_later(channel="sms", to=MOBILE, subject="", body="Text", key="unnamed")


NAMED = {
    "council.Institution": institution_contact,
    "council.Seat": seat,
    "ideas.Idea": idea,
    "ideas.IdeaDraft": idea_draft,
    "market.BuyerApplication": buyer_application,
    "members.Enquiry": enquiry,
    "members.Firm": firm_contact,
    "members.RegistrationDraft": registration_draft,
    "trainings.Application": job_application,
    "trainings.Course": teacher,
    "trainings.EnrolmentRequest": course_invitation,
    "trainings.Learner": learner,
}
NAMELESS = {
    "members.RepresentativeInvitation": firm_invitation,
    "notices.Follower": follower,
    "post.Message": old_message,
}
