"""One seat's row in the editor's attendance list."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from council.admin.editor.cells import Cell
from council.models import Seat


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

    @property
    def office(self) -> list[object]:
        """What the page says of the seat: the role or for whom one supports the council, and who has no vote."""
        place = self.seat.institution if self.seat.role == Seat.Role.SUPPORT else None
        return [
            one for one in (place or self.seat.get_role_display(), not self.seat.is_voting and _("non-voting")) if one
        ]

    @property
    def own_cells(self) -> list[Cell]:
        return [self.alternate, self.arrived, self.left, self.online]

    @property
    def has_more(self) -> bool:
        """Whether alternate and times are worth seeing at once."""
        return any(cell.shown or cell.typed is not None for cell in self.own_cells)
