"""Keeping what people were told, and finding who knows it otherwise than it is now."""

from collections import Counter
from dataclasses import dataclass

from django.db.models import Count, QuerySet

from members.models import Firm
from trainings.models import Course, CourseSession, CourseTerms, Enrolment, EnrolmentRequest
from trainings.notices.details import changes_between, facts_of


@dataclass(frozen=True)
class Untold:
    """People who were told the same, and what is other now, in words."""

    terms: CourseTerms
    people: int
    lines: list[str]


def terms_of(course: Course, sessions: list[CourseSession]) -> CourseTerms:
    """The terms as they stand, written when they are new. The course is locked. One query, or two."""
    facts = facts_of(course, sessions)
    last = course.terms.order_by("-pk").first()
    return last if last and last.facts == facts else CourseTerms.objects.create(course=course, facts=facts)


def open_invitations(course: Course) -> QuerySet[EnrolmentRequest]:
    """Colleagues whom a member firm has invited and who have not answered."""
    return course.requests.filter(invited_by__isnull=False, enrolment=None, firm__state=Firm.State.ACTIVE)


def untold_of(course: Course, sessions: list[CourseSession]) -> list[Untold]:
    """Who is enrolled, waiting or invited and was told something else. Two queries, whatever the number of people."""
    if course.state not in (Course.State.OPEN, Course.State.RUNNING):
        return []
    enrolled, invited = (
        rows.filter(told__isnull=False).order_by().values_list("told").annotate(people=Count("pk"))
        for rows in (course.enrolments.live(), open_invitations(course))
    )
    counts: Counter[int] = Counter()
    for terms, people in enrolled.union(invited, all=True):
        counts[terms] += people
    facts = facts_of(course, sessions)
    found = [
        Untold(terms, counts[pk], changes_between(terms.facts, facts))
        for pk, terms in CourseTerms.objects.in_bulk(list(counts)).items()
    ]
    return [one for one in found if one.lines]


def remember_told(enrolments: list[Enrolment], terms: CourseTerms) -> None:
    """These people know the terms as they stand."""
    Enrolment.objects.filter(pk__in=[row.pk for row in enrolments]).update(told=terms)
