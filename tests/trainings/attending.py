"""What the tests of attendance share: a running course, its marks and the address of its list."""

from tests.trainings import build_trainings
from trainings.models import Course


def running(days=(0, 3), people=2, **fields):
    """A running course with its first session today, and its people in the order of their names."""
    course = build_trainings.course(days=days, **({"state": Course.State.RUNNING} | fields))
    names = ["الهام", "بهار", "پریسا", "تینا"][:people]
    return course, [build_trainings.enrolment(course, build_trainings.learner(name)) for name in names]


def marks(session):
    return dict(session.attendances.values_list("enrolment_id", "is_present"))


def door(course, session):
    return f"/trainings/door/{course.slug}/{session.pk}/"
