"""Records under a given name at the office's address. Each function returns the row and its address field."""

from django.utils import timezone

from members.models import RegistrationDraft
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.support import build
from tests.support.succession import EMAIL
from tests.trainings import build_jobs, build_trainings
from trainings.models import EnrolmentRequest


def seat(office, name):
    return build.seat(name, email=EMAIL), "email"


def enquiry(office, name):
    return office.firm.enquiries.create(name=name, contact=EMAIL, text="A question"), "contact"


def draft(office, name):
    payload = {"contacts": {"contact_person": [name]}}
    return RegistrationDraft.objects.create(contact=EMAIL, confirmed_at=timezone.now(), payload=payload), "contact"


def firm_contact(office, name):
    firm = build_firms.firm(contact_person=name, contact_email=EMAIL)
    build_firms.representative(firm, office.reza)
    return firm, "contact_email"


def idea(office, name):
    return build_ideas.idea(name=name, contact=EMAIL), "contact"


def learner(office, name):
    return build_trainings.learner(name, email=EMAIL), "email"


def course_invitation(office, name):
    fields = {"course": build_trainings.course(), "firm": office.firm, "invited_by": office.clerk}
    return EnrolmentRequest.objects.create(full_name=name, contact=EMAIL, **fields), "contact"


def job_application(office, name):
    return build_jobs.application(build_jobs.vacancy(office.firm), EMAIL, full_name=name), "contact"
