"""Growth of firms that answered the survey in two consecutive years, stored with the later survey.

Yearly totals cannot show growth, because different firms answer each year.
"""

from django.db.models import Count, F, OuterRef, Subquery, Sum

from members.domain.surveys.aggregates import GROWING, grown
from members.models import Firm, FirmReturn, ReturnRound


def returns_around(firm: Firm, year: int) -> tuple[FirmReturn | None, FirmReturn | None]:
    """The firm's counted survey responses for the previous and next year. One query."""
    rows = FirmReturn.objects.counted().filter(firm=firm, year__year__in=[year - 1, year + 1]).select_related("year")
    found = {row.year.year: row for row in rows}
    return found.get(year - 1), found.get(year + 1)


def count_growth(
    filed: FirmReturn,
    around: tuple[FirmReturn | None, FirmReturn | None],
    own: ReturnRound,
    following: ReturnRound | None,
    step: int,
) -> None:
    """Add (1) or subtract (-1) a response in the growth figures of adjacent years. Saves nothing."""
    before, after = around
    if before:
        own.growth = grown(own.growth, before, filed, step)
    if after and following:
        following.growth = grown(following.growth, filed, after, step)


def grown_anew(return_round: ReturnRound) -> list[int]:
    """Recalculate a survey's growth from its responses. One query."""
    counted = FirmReturn.objects.counted()
    before = counted.filter(firm=OuterRef("firm"), year__year=return_round.year.year - 1)
    rows = counted.filter(year=return_round.year_id).order_by()
    rows = rows.annotate(**{f"{name}_before": Subquery(before.values(name)) for name in GROWING})
    sums = rows.filter(staff_before__isnull=False).aggregate(
        firms=Count("pk"), **{f"more_{name}": Sum(F(name) - F(f"{name}_before")) for name in GROWING}
    )
    return [sums["firms"], *(sums[f"more_{name}"] for name in GROWING)] if sums["firms"] else []
