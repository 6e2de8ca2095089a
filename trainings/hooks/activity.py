"""Courses in “Recent activity”. Learners are counted but not named, and job applications are never listed."""

from collections.abc import Collection
from functools import partial

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core.admin.record_parts import admin_url
from trainings.models import Course, Enrolment

State = Course.State


def find_courses(states: Collection[str], keys: Collection[str], user: User) -> dict[str, Record]:
    rows = rows_with(Course.objects.visible_to(user).filter(state__in=states), "slug", keys)
    return {course.key: Record(str(course), admin_url(course)) for course in rows}


def find_enrolments(keys: Collection[str], user: User) -> dict[str, Record]:
    """Those who still have their place, or had it to the end. The record is their course."""
    courses = find_courses([State.OPEN, State.RUNNING, State.CLOSED], {key.partition("#")[0] for key in keys}, user)
    rows = Enrolment.objects.visible_to(user).filter(
        state__in=[Enrolment.State.CONFIRMED, *Enrolment.ENDED_WITH_RESULT]
    )
    places = rows_with(rows.values_list("course__slug", "number"), "course__slug", courses)
    return {key: courses[slug] for slug, number in places if (key := f"{slug}#{number}") in keys}


def register_topics() -> None:
    topic = partial(Topic, icon="courses", model=Course, permissions=("trainings.view_course",), names_author=True)
    register(
        60,
        topic(
            title=_("Courses announced"),
            new=State.OPEN,
            old=(State.DRAFT,),
            find=partial(find_courses, [State.OPEN, State.RUNNING, State.CLOSED]),
        ),
        topic(title=_("Courses ended"), new=State.CLOSED, find=partial(find_courses, [State.CLOSED])),
        topic(title=_("Courses cancelled"), new=State.CANCELLED, find=partial(find_courses, [State.CANCELLED])),
        Topic(
            title=_("Enrolments"),
            icon="courses",
            model=Enrolment,
            new=Enrolment.State.CONFIRMED,
            old=("", Enrolment.State.WAITING, Enrolment.State.OFFERED),
            find=find_enrolments,
            permissions=("trainings.view_enrolment", "trainings.view_course"),
        ),
    )
