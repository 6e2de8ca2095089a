"""Record which course details people were sent, and find those with outdated ones."""

from collections import Counter
from dataclasses import dataclass
from typing import Any

from django.db.models import BigIntegerField, F, QuerySet, Value
from django.db.models.functions import Cast

from members.models import Firm
from trainings.models import Course, CourseSession, CourseTerms, Enrolment, EnrolmentRequest
from trainings.notifications.details import changes_between, facts_of, with_fee


@dataclass(frozen=True)
class Untold:
    """People who were sent the same details, and what has changed since."""

    terms: CourseTerms
    people: int
    lines: list[str]
    fees: tuple[int, int] = (0, 0)


def terms_of(course: Course, sessions: list[CourseSession]) -> CourseTerms:
    """Get or create the current terms. The course must be locked. One or two queries."""
    facts = facts_of(course, sessions)
    last = course.terms.order_by("-pk").first()
    return last if last and last.facts == facts else CourseTerms.objects.create(course=course, facts=facts)


def open_invitations(course: Course) -> QuerySet[EnrolmentRequest]:
    """Colleagues whom a member firm has invited and who have not answered."""
    return course.requests.filter(invited_by__isnull=False, enrolment=None, firm__state=Firm.State.ACTIVE)


def own_fees(told: CourseTerms, course: Course, told_fee: int | None, agreed_fee: int | None) -> tuple[int, int]:
    """The fee that a person was told, and the one that applies to them now."""
    return with_fee(told.facts, told_fee)["fee"], course.fee if agreed_fee is None else agreed_fee


def untold_of(course: Course, sessions: list[CourseSession]) -> list[Untold]:
    """Who is enrolled, waiting or invited and was told something else. Two queries, whatever the number of people."""
    if course.state not in (Course.State.OPEN, Course.State.RUNNING):
        return []
    no_fee = Cast(Value(None), BigIntegerField())
    invitations: Any = open_invitations(course).annotate(told_fee=no_fee, agreed_fee=no_fee)
    enrolled, invited = (
        rows.filter(told__isnull=False).order_by().values_list("told", "told_fee", "agreed_fee")
        for rows in (course.enrolments.live(), invitations)
    )
    rows = list(enrolled.union(invited, all=True).order_by())
    facts = facts_of(course, sessions)
    told = CourseTerms.objects.in_bulk({row[0] for row in rows})
    counts = Counter((pk, *own_fees(told[pk], course, was, fee)) for pk, was, fee in rows)
    found = [
        Untold(told[pk], people, changes_between(with_fee(told[pk].facts, was), with_fee(facts, fee)), (was, fee))
        for (pk, was, fee), people in sorted(counts.items())
    ]
    return [one for one in found if one.lines]


def remember_told(enrolments: list[Enrolment], terms: CourseTerms) -> None:
    """Record that these people were sent the current terms."""
    Enrolment.objects.filter(pk__in=[row.pk for row in enrolments]).update(told=terms, told_fee=F("agreed_fee"))
