"""What learners think, and what they use: taken once each, from those who were in the course."""

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Count, Q
from django.utils.translation import gettext as _

from filing.services import record_change
from post.tasks.failed_jobs import do_each
from trainings.domain.distributions import LEAST
from trainings.domain.feedback_period import is_closed
from trainings.models import Course, CourseFeedback, Enrolment
from trainings.services.places import lock_course

Kind, State = CourseFeedback.Kind, Enrolment.State
ASKED = {Kind.AFTER: (State.COMPLETED, State.FAILED), Kind.FOLLOW_UP: (State.COMPLETED,)}


def may_answer(enrolment, kind):
    """Who was in a course that has ended: after it all who came, half a year later those who completed it."""
    is_over = enrolment.course.state == Course.State.CLOSED
    return is_over and enrolment.state in ASKED[kind] and not enrolment.learner.is_removed


def receive_feedback(*, enrolment, kind, answers):
    """Keep the answers: (row, True), or (the first ones, False) when they were given already.

    Raises ValidationError for answers that are not whole, too late, or from somebody who was not in the course.
    """
    if not may_answer(enrolment, kind):
        raise ValidationError(_("There are no questions for you about this course."), code="state")
    made = CourseFeedback(enrolment=enrolment, kind=kind, **answers)
    made.full_clean(validate_unique=False, validate_constraints=False)
    try:
        with transaction.atomic():
            save_in_batch(made)
    except IntegrityError:  # sent twice, perhaps at the same moment
        first = CourseFeedback.objects.filter(enrolment=enrolment, kind=kind).first()
        if first is None:
            raise
        return first, False
    return made, True


def save_in_batch(answer):
    """Save an answer, withheld until all answers of its course and kind are published together."""
    if is_closed(lock_course(answer.enrolment.course), answer.kind):
        raise ValidationError(_("Feedback on this course has closed."), code="closed")
    answer.is_withheld = True
    answer.save(force_insert=True)


def publish_due_feedback():
    """Scheduled job: publish the feedback that has closed. One query if no answer is waiting.

    Sums that an earlier release already showed take the rest only if it is at least five answers.
    """
    waiting = CourseFeedback.objects.filter(is_withheld=True).values("enrolment__course")
    groups = CourseFeedback.objects.filter(enrolment__course__in=waiting).order_by().values("enrolment__course", "kind")
    counted = groups.annotate(new=Count("pk", filter=Q(is_withheld=True)), old=Count("pk", filter=Q(is_withheld=False)))
    safe = counted.filter(Q(new__gte=LEAST) | Q(new__gt=0, old__lt=LEAST))
    courses = Course.objects.in_bulk([row["enrolment__course"] for row in safe])
    periods = [(courses[row["enrolment__course"]], row["kind"]) for row in safe]
    due = [period for period in periods if not period[0].is_open and is_closed(*period)]
    do_each("publication of feedback", due, lambda one: _publish(*one), name=lambda one: f"{one[0].slug}/{one[1]}")


def _publish(course, kind):
    answers = CourseFeedback.objects.filter(enrolment__course=lock_course(course), kind=kind, is_withheld=True)
    if answers.update(is_withheld=False):
        record_change(course, by=None, old="", new="feedback closed")  # cached yearly sums follow the audit log
