"""Messages to a colleague whom a firm invited to a course: the invitation, its changes and its end."""

from django.db.models import Q
from django.utils import translation
from django.utils.translation import gettext as _

from council.domain.addresses import absolute
from persian.jalali import format_day, today
from post.audience import Addressee, announce
from post.models import Message
from post.outcome import Outcome, queue
from post.services import letter
from trainings.domain.links import invitation_token
from trainings.models import CourseTerms, EnrolmentRequest
from trainings.notifications import message_kinds as kinds
from trainings.notifications.details import changes_between, lines_of, short_lines, without_link

KINDS = (kinds.INVITATION, kinds.INVITATION_ENDED)


def first_key(request: EnrolmentRequest) -> str:
    return f"enrolment-invitation/{request.pk}"


def invitation(
    request: EnrolmentRequest, terms: CourseTerms, key: str, old: CourseTerms | None = None, *, news: str = ""
) -> Message:
    facts = without_link(terms.facts)
    subject = news or (_("Changed: %(course)s") if old else _("Course invitation: %(course)s"))
    context = {
        "is_news": bool(news),
        "person": request.full_name,
        "firm": request.firm,
        "course": request.course,
        "until": format_day(request.course.closes_on),
        "details": (lines_of if "@" in request.contact else short_lines)(facts),
        "changes": changes_between(without_link(old.facts), facts) if old else [],
        "url": absolute("trainings:enrol_invited", invitation_token(request)),
    }
    return letter(
        request.contact,
        "trainings/email/invited",
        context,
        subject=subject % {"course": request.course},
        key=key,
        at_once=old is None and not news,
        kind=kinds.INVITATION,
        about=request,
    )


def send_invitation(request: EnrolmentRequest, terms: CourseTerms) -> Outcome:
    """Invite a person to accept the place that a firm requested for them."""
    with translation.override(request.language):
        return queue([invitation(request, terms, first_key(request))])


def tell_invited_of_change(request: EnrolmentRequest, terms: CourseTerms) -> Outcome:
    """An invitation that has not left yet is replaced by one with the new details."""

    def make(person: Addressee, key: str) -> Message | None:
        if not person.was_told:
            return invitation(request, terms, key)
        is_changed = request.told and changes_between(request.told.facts, terms.facts)
        return invitation(request, terms, key, request.told) if is_changed else None

    return announce(request, KINDS, version=terms.pk, make=make, legacy=Q(key=first_key(request)))


def tell_invited_of_end(request: EnrolmentRequest) -> Outcome:
    """The course is cancelled, or the firm has withdrawn its invitation."""

    def make(person: Addressee, key: str) -> Message | None:
        if not person.was_told:
            return None
        course = request.course
        subject = (
            _("Course cancelled: %(course)s") if course.is_cancelled else _("Your invitation was withdrawn: %(course)s")
        )
        return letter(
            request.contact,
            "trainings/email/uninvited",
            {"course": course, "firm": request.firm},
            subject=subject % {"course": course},
            key=key,
            kind=kinds.INVITATION_ENDED,
            about=request,
        )

    version = f"ended/{request.course.row_version}"  # a reinstated course can be cancelled again
    return announce(request, KINDS, version=version, make=make, legacy=Q(key=first_key(request)))


def tell_invited_of_reinstatement(request: EnrolmentRequest, terms: CourseTerms) -> Outcome:
    """Invite again while enrolment is open. A cancellation that has not left yet is dropped in any case."""

    def make(person: Addressee, key: str) -> Message | None:
        if not request.course.is_open_on(today()):
            return None
        news = _("The course is no longer cancelled: %(course)s") if person.was_told else ""
        return invitation(request, terms, key, news=news)

    version = f"reinstated/{request.course.row_version}"
    return announce(request, KINDS, version=version, make=make, legacy=Q(key=first_key(request)))
