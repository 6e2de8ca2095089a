"""How many of a year's recorded purchases went each way.

A count holds no amount and no reporter, so it needs no publication: it is computed from the counted cases, and follows
a late report or a correction.
"""

from dataclasses import dataclass

from django.db.models import Count, F, Q
from django.utils.translation import gettext as _

from market.models import ProcurementCase
from persian.jalali import today, year_name, year_of
from persian.numbers import number

MIN_PURCHASES = 5
MIN_BUYERS = 3


@dataclass(frozen=True)
class PurchaseCounts:
    """``year`` is a Jalali year. Cancelled purchases and unknown winners are in neither count."""

    year: int
    outside: int
    local: int
    is_sample: bool = False

    @property
    def total(self) -> int:
        return self.outside + self.local

    @property
    def period(self) -> str:
        return str(year_name(self.year))

    @property
    def headline(self) -> str:
        text = _("%(outside)s of %(total)s recorded purchases went outside the province")
        return text % {"outside": number(self.outside), "total": number(self.total)}

    @property
    def note(self) -> str:
        return _("Not all purchases are recorded. Cancelled purchases and unknown winners are left out.")


def finished_years(through: int | None = None) -> list[PurchaseCounts]:
    """The public counts, newest first, up to the year ``through`` if given. One query."""
    last = year_of(today()) - 1
    return _counts(0, min(last, through or last))


def headline_counts(through: int | None = None) -> PurchaseCounts | None:
    """The year that every headline leads with. One query."""
    return next(iter(finished_years(through)), None)


def running_year() -> PurchaseCounts | None:
    """For the secretariat and council members only. One query."""
    year = year_of(today())
    return next(iter(_counts(year, year)), None)


def _counts(first: int, last: int) -> list[PurchaseCounts]:
    outside = Q(winner__in=ProcurementCase.OUTSIDE)
    local = Q(winner=ProcurementCase.Winner.LOCAL)
    years = (
        ProcurementCase.objects.filter(outside | local, state=ProcurementCase.State.COUNTED)
        .annotate(year=F("quarter") / 10)
        .filter(year__range=(first, last))
        .values("year")
        .annotate(
            outside=Count("pk", filter=outside),
            local=Count("pk", filter=local),
            samples=Count("pk", filter=Q(is_sample=True)),
            buyers=Count("buyer_key", distinct=True),
        )
        .order_by("-year")
    )
    return [
        PurchaseCounts(row["year"], row["outside"], row["local"], is_sample=row["samples"] > 0)
        for row in years
        if row["outside"] + row["local"] >= MIN_PURCHASES and row["buyers"] >= MIN_BUYERS
    ]
