"""The kinds of message about courses and jobs, all private, and what is checked just before each is sent."""

import datetime as dt

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from members.domain.recipients import Recipient, Topic, is_still_with_firm
from members.models import Firm
from persian.jalali import today
from post import kinds
from post.models import Message
from trainings.domain.feedback_period import is_closed
from trainings.domain.recipients import employers_of, told_of_place
from trainings.models import (
    Application,
    Certificate,
    Course,
    CourseSession,
    Enrolment,
    EnrolmentRequest,
    Learner,
    Vacancy,
)

State = Enrolment.State
HELD = (Course.State.OPEN, Course.State.RUNNING)
# The states in which a message about a place is still true. An ending is true until it is undone.
TRUE_IN = {
    "confirmed": (State.CONFIRMED,),
    "waiting": (State.WAITING,),
    "offered": (State.OFFERED,),
    "open": (State.WAITING,),
    "begun": (State.WAITING,),
    "reinstated": Enrolment.LIVE,
    "reopened": Enrolment.LIVE,
    "changed": Enrolment.LIVE,
}
ENDINGS = {
    "withdrawn": Enrolment.OVER,
    "left": Enrolment.OVER,
    "lapsed": Enrolment.OVER,
    "not_completed": (State.FAILED, State.NO_SHOW),
}


def goes_to_one_of(message: Message, people: list[Recipient]) -> bool:
    return any(message.to in person.addresses for person in people)


def enrolment_of(message: Message) -> Enrolment | None:
    """The enrolment that the message is about, if its recipient is still told about that place."""
    rows = Enrolment.objects.select_related("course", "learner", "firm", "enrolled_by")
    enrolment = rows.filter(pk=message.about_id).first()
    return enrolment if enrolment and goes_to_one_of(message, told_of_place(enrolment, Topic.MEMBERSHIP)) else None


def is_place_as_described(message: Message) -> bool:
    enrolment = enrolment_of(message)
    occasion = message.facts["occasion"]
    if enrolment is None:
        return False
    if occasion == "cancelled":
        return enrolment.course.is_cancelled
    if occasion not in TRUE_IN:
        return enrolment.state in ENDINGS.get(occasion, State.values)
    if occasion == "open" and enrolment.course.asked_all_at is None:
        return False
    return enrolment.course.state in HELD and enrolment.state_at(timezone.now()) in TRUE_IN[occasion]


def has_session_tomorrow(message: Message) -> bool:
    enrolment = enrolment_of(message)
    if enrolment is None or enrolment.state != State.CONFIRMED or not enrolment.learner.wants_letters:
        return False
    revised_at = enrolment.course.revised_at
    if enrolment.course.state not in HELD or (revised_at and revised_at > message.created_at):
        return False
    return CourseSession.objects.filter(pk=message.facts["session"], day=today() + dt.timedelta(days=1)).exists()


def has_not_answered(message: Message) -> bool:
    enrolment = enrolment_of(message)
    if enrolment is None or not enrolment.learner.wants_letters:
        return False
    kind = message.facts["form"]
    return not enrolment.feedback.filter(kind=kind).exists() and not is_closed(enrolment.course, kind)


def has_valid_certificate(message: Message) -> bool:
    valid = Certificate.objects.valid().filter(pk=message.facts["certificate"])
    return enrolment_of(message) is not None and valid.exists()


def is_still_revoked(message: Message) -> bool:
    revoked = Certificate.objects.filter(pk=message.facts["certificate"], revoked_at__isnull=False)
    return enrolment_of(message) is not None and revoked.exists()


def awaits_code(message: Message) -> bool:
    requests = EnrolmentRequest.objects.filter(pk=message.about_id, contact=message.to)
    return requests.filter(course__state__in=HELD).exists()


def is_still_invited(message: Message) -> bool:
    requests = EnrolmentRequest.objects.filter(pk=message.about_id, contact=message.to, enrolment=None)
    request = requests.filter(firm__state=Firm.State.ACTIVE).select_related("course").first()
    return request is not None and request.course.is_open_on(today())


def owns_address(message: Message) -> bool:
    """True also for the reply that nobody has enrolled with an address, which is about no learner."""
    if not message.about:
        return True
    learner = Learner.objects.filter(pk=message.about_id).first()
    return learner is not None and message.to in learner.addresses


def wants_jobs(message: Message) -> bool:
    learner = Learner.objects.filter(pk=message.facts["learner"], wants_jobs=True).first()
    return learner is not None and message.to in learner.addresses


def is_job_offered(message: Message) -> bool:
    return wants_jobs(message) and Vacancy.objects.offered().filter(pk=message.about_id).exists()


def is_applicant(message: Message) -> bool:
    return Application.objects.filter(pk=message.about_id, contact=message.to).exists()


def is_employer(message: Message) -> bool:
    application = Application.objects.select_related("vacancy__firm").filter(pk=message.about_id).first()
    return application is not None and goes_to_one_of(message, employers_of(application.vacancy, Topic.MEMBERSHIP))


def goes_to_learner_or_firm(message: Message) -> bool:
    """Release 0.2.0 wrote to the firm in the place of a learner without an address."""
    return Learner.objects.filter(Q(email=message.to) | Q(mobile=message.to)).exists() or is_still_with_firm(message)


def owes_outcome(message: Message) -> bool:
    vacancy = Vacancy.objects.over().filter(pk=message.about_id).first()
    return vacancy is not None and goes_to_one_of(message, employers_of(vacancy, Topic.MEMBERSHIP))


def is_teacher(message: Message) -> bool:
    courses = Course.objects.filter(pk=message.about_id, state__in=HELD, teacher_contact=message.to)
    return courses.filter(teacher_link_version=message.facts["version"]).exists()


def still_teaches(message: Message) -> bool:
    return Course.objects.filter(pk=message.about_id, teacher_contact=message.to).exists()


TEACHER_NEWS = kinds.register("trainings.teacher_news", _("course news for the teacher"), check=still_teaches)
DELETION = kinds.register("trainings.deletion", _("deleted course or enrolment"))
TEACHER_LINK = kinds.register("trainings.teacher_link", _("teacher’s link"), check=is_teacher)
PLACE = kinds.register("trainings.place", _("enrolment status"), check=is_place_as_described)
REMINDER = kinds.register("trainings.reminder", _("course reminder"), check=has_session_tomorrow)
FEEDBACK = kinds.register("trainings.feedback", _("feedback request"), check=has_not_answered)
CERTIFICATE = kinds.register("trainings.certificate", _("certificate"), check=has_valid_certificate)
REVOCATION = kinds.register("trainings.revocation", _("revoked certificate"), check=is_still_revoked)
ENROLMENT_CODE = kinds.register("trainings.enrolment_code", _("enrolment code"), check=awaits_code)
INVITATION = kinds.register("trainings.invitation", _("course invitation"), check=is_still_invited)
INVITATION_ENDED = kinds.register("trainings.invitation_ended", _("course invitation withdrawn"))
OWN_LINK = kinds.register("trainings.own_link", _("link to a learner's courses"), check=owns_address)
OLD_ADDRESS = kinds.register("trainings.old_address", _("correction of a learner’s contact details"))
VACANCY = kinds.register("trainings.vacancy", _("new vacancy"), check=is_job_offered)
VACANCY_UPDATE = kinds.register("trainings.vacancy_update", _("vacancy update"), check=wants_jobs)
APPLICATION = kinds.register("trainings.application", _("application"), check=is_employer)
APPLICATION_CODE = kinds.register("trainings.application_code", _("application code"), check=is_applicant)
TO_APPLICANT = kinds.register("trainings.to_applicant", _("message to an applicant"), check=is_applicant)
OUTCOME = kinds.register("trainings.outcome", _("vacancy outcome request"), check=owes_outcome)

kinds.register_legacy(r"application/[^/]+/\d|vacancy-over/", is_still_with_firm)
kinds.register_legacy(r"enrolment/|certificate/", goes_to_learner_or_firm)
