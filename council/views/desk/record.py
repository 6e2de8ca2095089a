"""A council member's attendance and roll-call votes: counted on the dashboard, listed on a page of their own."""

from collections.abc import Iterable
from typing import Any

from django.db.models import Count, QuerySet, Subquery
from django.db.models.functions import Coalesce

from accounts.models import User
from council.models import Attendance, Decision, Meeting, Vote
from council.registries.panels import member_record_panels


def record_counts(user: User) -> dict[str, int]:
    """One query. The holder of two seats attends a meeting once."""
    recorded = _attendances(user).exclude(status=Attendance.Status.UNRECORDED)
    attended = recorded.filter(status=Attendance.Status.PRESENT, by_alternate="")
    counts: QuerySet[Any, Any] = User.objects.filter(pk=user.pk).values(
        attended=_count(attended, "meeting"), recorded=_count(recorded, "meeting"), voted=_count(_votes(user), "pk")
    )
    return dict(counts.get())


def _count(rows: QuerySet[Any], column: str) -> Coalesce:
    """The number of distinct values among one person's rows, as a subquery."""
    counted = rows.order_by().values("seat__user").annotate(count=Count(column, distinct=True))
    return Coalesce(Subquery(counted.values("count")), 0)


def record_context(user: User) -> dict[str, Any]:
    rows = _attendances(user).select_related("meeting__year").order_by("-meeting__held_on", "-pk")
    attendances = _one_per_meeting(rows)
    votes = list(_votes(user).select_related("decision__agenda_item__meeting__year").order_by("-decision__number"))
    return {
        "attendances": attendances,
        "votes": votes,
        "panels": member_record_panels.of(None, user),
        "sample": any(row.meeting.is_sample for row in attendances) or any(row.decision.is_sample for row in votes),
    }


def _attendances(user: User) -> QuerySet[Attendance]:
    return Attendance.objects.filter(seat__user=user, meeting__state__in=Meeting.AFTER)


def _votes(user: User) -> QuerySet[Vote]:
    return Vote.objects.filter(seat__user=user, decision__in=Decision.objects.visible_to(user).adopted())


def _was_present(attendance: Attendance) -> bool:
    return attendance.status == Attendance.Status.PRESENT and not attendance.by_alternate


def _one_per_meeting(attendances: Iterable[Attendance]) -> list[Attendance]:
    """The holder of two seats attends once: the row that has them present counts."""
    found: dict[int, Attendance] = {}
    for row in attendances:
        other = found.get(row.meeting_id)
        if other is None or other.status == Attendance.Status.UNRECORDED or _was_present(row):
            found[row.meeting_id] = row
    return list(found.values())
