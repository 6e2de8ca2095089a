"""The letters that ask learners: the day after a course ended, and half a year after its last day. Each once.

What asks is a wish, not a duty: who stopped reminders gets none, neither do the people of the sample.
"""

import datetime as dt

from django.utils import timezone
from django.utils.translation import gettext_lazy

from council.domain.addresses import absolute_lazy
from council.models import Cluster
from persian.jalali import today
from post.services import letter, written
from post.tasks.failed_jobs import write_letters
from trainings.domain.feedback_period import HALF_A_YEAR, OPEN_FOR, asking_key
from trainings.domain.links import stop_token
from trainings.models import Course, CourseFeedback, Enrolment
from trainings.notifications.message_kinds import FEEDBACK

Kind = CourseFeedback.Kind
AT_A_TIME = 300  # letters of one run; the next run writes the next ones


def due_after(day):
    """Who got a result yesterday or in the month before and has not answered. «Yesterday» by the clock of Tehran."""
    ended = Enrolment.objects.filter(
        state__in=[Enrolment.State.COMPLETED, Enrolment.State.FAILED],
        ended_at__gte=midnight(day - OPEN_FOR),
        ended_at__lt=midnight(day),
    )
    return asked(ended, Kind.AFTER)


def due_follow_up(day):
    """Who completed a course whose last day is half a year ago, or a little more, and has not answered."""
    last = day - HALF_A_YEAR
    done = Enrolment.objects.filter(
        state=Enrolment.State.COMPLETED, course__ends_on__gt=last - OPEN_FOR, course__ends_on__lte=last
    )
    return asked(done, Kind.FOLLOW_UP)


def asked(enrolments, kind):
    answered = CourseFeedback.objects.filter(kind=kind).values("enrolment_id")
    wanted = enrolments.filter(
        course__state=Course.State.CLOSED,
        course__is_retrospective=False,
        learner__wants_letters=True,
        learner__is_sample=False,
    ).exclude(pk__in=answered)
    published = CourseFeedback.objects.published().filter(kind=kind, enrolment__course__was_reopened=True)
    wanted = wanted.exclude(course__in=published.values("enrolment__course"))
    return wanted.select_related("course", "learner").order_by("pk")


def midnight(day):
    return dt.datetime.combine(day, dt.time(), timezone.get_default_timezone())


def ask(kind, enrolments, token_of):
    """Write the letters that are missing: three queries, and one more where there is something to write.

    ``token_of(enrolment, kind)`` makes the link, which belongs to a room above.
    """
    due = {asking_key(row, kind): row for row in enrolments if row.learner.address}
    there = written(due) if due else set()
    missing = [row for key, row in due.items() if key not in there][:AT_A_TIME]
    if missing:
        cluster = Cluster.objects.first()
        write_letters(
            "questions to learners", missing, lambda row: asking_letter(row, kind, token_of(row, kind), cluster)
        )


def ask_learners(token_of):
    """What the clock does; safe to run again."""
    day = today()
    ask(Kind.AFTER, due_after(day), token_of)
    ask(Kind.FOLLOW_UP, due_follow_up(day), token_of)


def asking_letter(enrolment, kind, token, cluster):
    """The message, not yet written, in the person's language."""
    learner = enrolment.learner
    words = {
        Kind.AFTER: gettext_lazy("What did you think of the course? %(course)s"),
        Kind.FOLLOW_UP: gettext_lazy("Six months later: %(course)s"),
    }
    context = {
        "person": learner.full_name,
        "course": enrolment.course,
        "is_follow_up": kind == Kind.FOLLOW_UP,
        "url": absolute_lazy("trainings:feedback", token),
        "stop_url": absolute_lazy("trainings:stop", stop_token(learner)),
        "cluster": cluster,
    }
    content = {"about": enrolment, "facts": {"form": str(kind)}, "stop_url": context["stop_url"]}
    content |= {"language": learner.language, "key": asking_key(enrolment, kind)}
    return letter(learner.address, "trainings/email/asking", context, subject=words[kind], kind=FEEDBACK, **content)
