"""Personal links: a learner's own page, a colleague's invitation, the feedback forms; and unsubscribing."""

import datetime as dt

from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, PersonalLink, PlainLink, read_legacy
from members.models import Firm
from trainings.domain.recipients import acting_for
from trainings.models import Course, CourseFeedback, Enrolment, EnrolmentRequest, Learner

KEPT_FOR, FEEDBACK_FOR = dt.timedelta(days=180), dt.timedelta(days=183)
ANY_AGE = dt.timedelta(days=36500)
SALT = "trainings.learner"
OTHER_ADDRESS = _("This link was sent to an email or mobile number that has since been changed.")


def learner_at(key):
    learner = Learner.objects.select_related("user").filter(pk=key).first()
    return None if learner is None or learner.is_removed else learner


def legacy_learner(token):
    """Release 0.2.0 marked the learner's address. For a learner without one, the link named nobody."""
    pk, _dash, mark = (read_legacy(token, SALT, max_age=KEPT_FOR) or "").partition("-")
    if not pk:
        return None
    claim = Claim(pk, mark=mark, mark_salt=SALT)
    return Claim(pk) if claim.was_sent_to("") else claim


OWN_COURSES = PersonalLink(
    purpose="courses",
    lifetime=KEPT_FOR,
    find=learner_at,
    holders=acting_for,
    legacy=legacy_learner,
    refusal=_("This link was sent to an email or mobile number that no longer receives messages about these courses."),
)


def learner_token(learner, recipient=None):
    """For the learner's address, or for a ``Recipient`` who is told in the place of a learner without one."""
    if recipient is None:
        return OWN_COURSES.token(learner.pk, address=learner.address)
    return OWN_COURSES.token(learner.pk, user=recipient.user, address=recipient.address)


STOP = PlainLink("trainings.stop")


def stop_token(learner):
    return STOP.token(learner.pk)


def find_stopping(token):
    """Any authentic link of the learner unsubscribes, whatever its age and address."""
    claim = OWN_COURSES.claim_of(token)
    key = claim.key if claim else read_legacy(token, SALT, max_age=ANY_AGE) or STOP.key(token)
    return Learner.objects.filter(pk=key.partition("-")[0]).first() if key else None


def invitation_at(key):
    rows = EnrolmentRequest.objects.select_related("course__provider", "firm", "enrolment")
    return rows.filter(pk=key, invited_by__isnull=False).first()


def invited_colleague(request):
    is_open = request.enrolment_id or request.firm.state == Firm.State.ACTIVE
    return [request.contact] if is_open else []


def legacy_invitation(token):
    key = read_legacy(token, "trainings.invited")
    request = invitation_at(key) if key else None
    return Claim(key, address=request.invited_as or request.contact if request else "") if key else None


INVITATION = PersonalLink(
    purpose="place",
    lifetime=dt.timedelta(days=366),
    find=invitation_at,
    holders=invited_colleague,
    legacy=legacy_invitation,
    refusal=_("The firm that invited you is no longer an active member, or your email or mobile number has changed."),
)


def invitation_token(request):
    return INVITATION.token(request.pk.hex, address=request.contact)


def feedback_at(key):
    """(enrolment, kind)."""
    pk, _dash, kind = key.partition("-")
    enrolment = Enrolment.objects.select_related("course", "learner").filter(pk=pk).first()
    return None if enrolment is None or enrolment.learner.is_removed else (enrolment, CourseFeedback.Kind(kind))


def legacy_feedback(token):
    """Release 0.2.0 named no address."""
    key = read_legacy(token, "trainings.feedback", max_age=FEEDBACK_FOR)
    return Claim(key) if key else None


FEEDBACK = PersonalLink(
    purpose="feedback",
    lifetime=FEEDBACK_FOR,
    find=feedback_at,
    holders=lambda subject: subject[0].learner.addresses,
    legacy=legacy_feedback,
    refusal=OTHER_ADDRESS,
)


def feedback_token(enrolment, kind):
    return FEEDBACK.token(f"{enrolment.pk}-{CourseFeedback.Kind(kind)}", address=enrolment.learner.address)


def teacher_of(subject):
    course, version = subject
    is_current = course.teacher_link_version == version and course.state in (Course.State.OPEN, Course.State.RUNNING)
    return [course.teacher_contact] if is_current else []


def taught_course(key):
    """(course, version of the link)."""
    pk, _dash, version = key.partition("-")
    course = Course.objects.filter(pk=pk).first()
    return (course, int(version)) if course else None


TEACHER = PersonalLink(
    purpose="teacher",
    lifetime=dt.timedelta(days=731),
    find=taught_course,
    holders=teacher_of,
    refusal=_("The course has ended, or the organisers have revoked this link."),
)


def teacher_token(course):
    return TEACHER.token(f"{course.pk}-{course.teacher_link_version}", address=course.teacher_contact)
