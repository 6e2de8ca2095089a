"""Changes over several years, chained from the yearly changes in the firms that answered in both years."""

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from math import prod


@dataclass(frozen=True)
class Chain:
    """``steps``: the change in each year after ``first``, without a gap."""

    first: int
    steps: tuple[Fraction, ...]

    @property
    def last(self) -> int:
        return self.first + len(self.steps)

    @property
    def last_step(self) -> Chain:
        return Chain(self.last - 1, self.steps[-1:])

    def index(self, year: int) -> Fraction:
        """For steps in percent: the level in that year, with 100 in the first."""
        return prod((1 + step / 100 for step in self.steps[: year - self.first]), start=Fraction(100))


def chains(changes: Mapping[int, int | Decimal | None]) -> list[Chain]:
    """Oldest first. A year whose change is unknown ends a chain, because it cannot be taken as zero."""
    found: list[Chain] = []
    for year, change in sorted(changes.items()):
        if change is not None:
            before = found.pop() if found and found[-1].last == year - 1 else Chain(year - 1, ())
            found.append(Chain(before.first, (*before.steps, Fraction(change))))
    return found
