"""Constant prices. A year without a price index has none: nothing is interpolated."""

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from itertools import pairwise

from council.models import ProgramYear
from reports.models import PriceIndex

USUAL_RATIOS = Fraction(95, 100), Fraction(2)  # of an index to that of the year before


@dataclass(frozen=True)
class Prices:
    """``levels``: the price index by Jalali year. Amounts are converted to the prices of the base year."""

    levels: dict[int, Decimal]
    base_year: int | None = None  # by default the latest

    @classmethod
    def of(cls, years: Iterable[ProgramYear]) -> Prices:
        return cls({year.year: index.value for year in years if (index := index_of(year))})

    @property
    def base(self) -> int | None:
        """None until two years have an index: one alone compares nothing."""
        return (self.base_year or max(self.levels)) if len(self.levels) > 1 else None

    def constant(self, amount: int | None, year: int) -> int | None:
        if amount is None or self.base is None or year not in self.levels:
            return None
        return round(amount * Fraction(self.levels[self.base]) / Fraction(self.levels[year]))

    def rise(self, first: int, last: int) -> Fraction | None:
        """By how many percent prices rose between two years."""
        return change(self.levels.get(first), self.levels.get(last))

    def breaks(self) -> list[tuple[int, int]]:
        """Neighbouring years whose indices are so far apart that they may be on different bases."""
        lowest, highest = USUAL_RATIOS
        return [
            (first, last)
            for (first, old), (last, new) in pairwise(sorted(self.levels.items()))
            if not lowest ** (last - first) <= Fraction(new) / Fraction(old) <= highest ** (last - first)
        ]

    def in_real_terms(self, percent: Decimal | Fraction | None, first: int, last: int) -> Fraction | None:
        """A change at current prices, less the rise in prices over the same years."""
        rise = self.rise(first, last)
        return None if percent is None or rise is None else change(100 + rise, 100 + Fraction(percent))


def change(old: int | Decimal | Fraction | None, new: int | Decimal | Fraction | None) -> Fraction | None:
    """In percent of ``old``; None if either is unknown or ``old`` is zero."""
    return 100 * (Fraction(new) / Fraction(old) - 1) if old and new is not None else None


def index_of(year: ProgramYear) -> PriceIndex | None:
    """No query for a year of ``read_years()``."""
    return getattr(year, "price_index", None)
