"""What became of a first call's items. A second call that was cancelled counts as not issued."""

from collections.abc import Iterable

from council.domain.electorate import read_roll_call
from council.models import AgendaItem, Attendance, Meeting

FIRST = 1
SECOND = 2


def is_cancelled_second(meeting: Meeting) -> bool:
    return bool(meeting.call == SECOND and meeting.state == Meeting.State.CANCELLED)


def latest_version(item: AgendaItem) -> AgendaItem:
    """The item itself, or where the last cancelled second call left it."""
    while item.continuation and is_cancelled_second(item.continuation.meeting):
        item = item.continuation
    return item


def was_called_again(items: Iterable[AgendaItem]) -> bool:
    """Whether one of a first call's items went on to a second call that stands."""
    later = (latest_version(item).continuation for item in items)
    return any(item and item.meeting.call == SECOND for item in later)


def left_at_cancelled(items: Iterable[AgendaItem]) -> list[AgendaItem]:
    """Those of a first call's items that still wait at a cancelled second call, as they stand there."""
    latest = (latest_version(item) for item in items if item.continuation)
    return [item for item in latest if not item.continuation]


def earlier_calls(second: Meeting) -> list[Meeting]:
    """The meetings whose items a second call took over, directly or through cancelled second calls."""
    found: list[Meeting] = []
    for meeting in Meeting.objects.filter(agenda__carried_to__meeting=second).select_related("year").distinct():
        found += earlier_calls(meeting) if is_cancelled_second(meeting) and meeting.pk < second.pk else [meeting]
    return found


def first_call_of(second: Meeting) -> Meeting | None:
    """The latest first call that was held before a second one and left it an item."""
    held = [one for one in earlier_calls(second) if one.call == FIRST and one.state in Meeting.AFTER]
    return max(held, key=lambda one: one.held_on, default=None)


def lacked_quorum(meeting: Meeting) -> bool:
    """Whether a meeting was held, and its recorded attendance is too small. An incomplete list says nothing."""
    if meeting.state not in Meeting.AFTER:
        return False
    roll_call = read_roll_call(meeting)
    statuses = {row.status for row in roll_call.attendances if row.seat_id}
    is_known = roll_call.rule and statuses and Attendance.Status.UNRECORDED not in statuses
    return bool(is_known and not roll_call.quorum().is_met)
