"""Which cells of one period's tables are hidden. Pure arithmetic.

A cell stands on its filers and on its buyers: the fewer of the two is its support. The limits are those of the firms'
tables (``members.domain.surveys.suppression``). The search through all linear combinations there is not repeated here:
it answers a reader who knows who is counted where, as the directory tells of firms; where a case stands nobody outside
knows. What can be worked out from one table alone, its total minus what is shown, is closed. See
``market.domain.cases``.
"""

from dataclasses import dataclass

from members.domain.surveys.suppression import LEAST_FIRMS, LEAST_TOTAL


@dataclass(frozen=True)
class Support:
    """On how many filers and buyers something stands."""

    filers: int = 0
    buyers: int = 0

    @property
    def least(self):
        return min(self.filers, self.buyers)

    @property
    def is_enough(self):
        return self.least >= LEAST_FIRMS

    @property
    def is_nothing(self):
        return self.filers == 0

    @property
    def is_enough_for_total(self):
        return self.filers >= LEAST_TOTAL and self.is_enough


@dataclass(frozen=True)
class Cell:
    """A filled cell: its key, its place in the table, what it counts, what it stands on.

    ``rest``: what all the others of the table's total stand on, where cells overlap; None where the others' cells say.
    """

    key: object
    place: int
    cases: int
    support: Support
    rest: Support | None = None

    @property
    def is_safe(self):
        return self.support.is_enough and (self.rest is None or self.rest.is_nothing or self.rest.is_enough)


def hidden_keys(cells, support_of):
    """The keys of one table to hide: those that must be, and the next smallest until what is hidden hides each other.

    ``support_of(keys)`` gives what these cells stand on together.
    """
    ranked = sorted(cells, key=lambda cell: (cell.support.least, cell.cases, cell.place))
    hidden = [cell for cell in ranked if not cell.is_safe]
    for cell in ranked:
        if is_closed(hidden, support_of):
            break
        if cell not in hidden:
            hidden.append(cell)
    return {cell.key for cell in hidden}


def is_closed(hidden, support_of):
    """Whether the total minus the shown cells is safe: nothing, or at least two cells with enough support."""
    return not hidden or (len(hidden) > 1 and support_of([cell.key for cell in hidden]).is_enough)


@dataclass(frozen=True)
class NewCase:
    """A counted case: who filed it about whom, and every cell that it is counted in."""

    pk: int
    filer: str
    buyer: str
    cells: frozenset
