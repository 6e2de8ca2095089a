"""One seat's row in the editor's attendance list."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from council.admin.editor.cells import Cell
from council.domain.electorate import RollCall, may_be_same, people_of, shared_names
from council.models import Seat
from persian.text import search_key


@dataclass
class SeatLine:
    seat: Seat
    presence: Cell
    alternate: Cell
    arrived: Cell
    left: Cell
    online: Cell
    answer: str = ""
    person: int = 0  # the number of the person: one who holds two seats counts once
    counts: bool = False
    has_namesake: bool = False
    namesake_alternate: str = ""  # the name of the seat's alternate, who is not the member of that name

    @property
    def office(self) -> list[object]:
        """What the page says of the seat: the role or for whom one supports the council, and who has no vote."""
        place = self.seat.institution if self.seat.role == Seat.Role.SUPPORT else None
        distinction = ""
        if self.has_namesake:
            distinction = self.seat.shown_note if place else self.seat.distinction
        facts = (place or self.seat.get_role_display(), distinction, not self.seat.is_voting and _("non-voting"))
        return [one for one in facts if one]

    @property
    def own_cells(self) -> list[Cell]:
        return [self.alternate, self.arrived, self.left, self.online]

    @property
    def has_more(self) -> bool:
        """Whether alternate and times are worth seeing at once."""
        return any(cell.shown or cell.typed is not None for cell in self.own_cells)


def mark_namesakes(lines: list[SeatLine], roll_call: RollCall) -> None:
    shared = shared_names(people_of(roll_call.seats))
    everybody = [*roll_call.seats, *roll_call.alternates]
    for line in lines:
        line.has_namesake = search_key(line.seat.person) in shared
        for alternate in roll_call.alternates:
            is_own = alternate.alternate_for_id == line.seat.pk
            if is_own and not any(may_be_same(alternate, other) for other in everybody if other != alternate):
                line.namesake_alternate = alternate.person
