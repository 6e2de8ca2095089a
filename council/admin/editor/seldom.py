"""The meeting editor's rarely used fields, which are collapsed by default.

They are the chair, end time and next meeting, and an item's statements, declared interests and reason for deferral.
"""

from typing import Any

from council.admin.editor import kinds, rows
from council.admin.editor.cells import Cell
from council.models import AgendaItem, Attendance, Remark, Seat

PLACE = kinds.Text(200, one_line=True)
NAMES = kinds.Text(1000, one_line=True)
TEXT = kinds.Text()
CLOCK = kinds.Clock()
DAY = kinds.Day()
ONLINE = kinds.Choice([("", ""), ("1", "")])


def meeting_cells(reader: Any, seats: list[Seat]) -> dict[str, Cell]:
    """The meeting's own fields, other than its date and place."""
    meeting = reader.meeting
    presider = str(reader.meeting.presider_id or "")
    row = rows.MeetingRow(meeting, seats)
    known = {str(seat.pk): str(seat) for seat in seats}
    if presider and presider not in known:
        known[presider] = str(meeting.presider)
    return {
        "presider": reader.cell(
            "meeting-presider", row, "presider", kinds.Choice([("", ""), *known.items()]), presider
        ),
        "ended_at": reader.cell("meeting-ended_at", row, "ended_at", CLOCK, meeting.ended_at),
        "next_on": reader.cell("meeting-next_on", row, "next_on", DAY, meeting.next_on),
        "next_place": reader.cell("meeting-next_place", row, "next_place", PLACE, meeting.next_place),
    }


def item_cells(
    reader: Any, item: AgendaItem, there: list[Attendance], spoken: list[Remark], declared: list[Attendance]
) -> dict[str, Cell]:
    """``there``: the attendance of every seat, also of those that are recorded in this very form."""
    name = f"item-{item.pk}"
    own = rows.Row(item)
    said = rows.StatementsRow(item, there, spoken)
    interest = rows.InterestRow(item, there, declared)
    return {
        "why": reader.cell(f"{name}-why", own, "why", TEXT, item.why),
        "said": reader.cell(f"{name}-said", said, "text", TEXT, said.text),
        "interest": reader.cell(f"{name}-interest", interest, "text", NAMES, interest.text),
    }
