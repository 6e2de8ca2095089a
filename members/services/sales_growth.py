"""Publishing the change in the same firms' sales, once for each pair of closed surveys."""

from decimal import Decimal

from django.db import transaction

from members.domain.surveys.aggregates import MEASURES
from members.domain.surveys.disclosure import Published
from members.domain.surveys.sales_growth import safe_change
from members.domain.surveys.snapshots import MONEY, Version
from members.models import FirmReturn, ReturnRound


def publish_sales_growth() -> None:
    """Decide it for every closed survey that follows a closed one and has no decision yet. One query if none has."""
    closed = dict(ReturnRound.objects.exclude(closed_on=None).values_list("year__year", "sales_growth"))
    if any(growth is None and year - 1 in closed for year, growth in closed.items()):
        _decide()


@transaction.atomic
def _decide() -> None:
    rows = ReturnRound.objects.select_for_update(of=("self",)).select_related("year").exclude(closed_on=None)
    surveys = {survey.year.year: survey for survey in rows.order_by("year__year")}
    due = [year for year, survey in surveys.items() if survey.sales_growth is None and year - 1 in surveys]
    growth = {year: dict(survey.sales_growth or {}) for year, survey in surveys.items()}
    published = {year: Published.of(survey) for year, survey in surveys.items()}
    for place in MONEY:
        name = MEASURES[place]
        final = {year: _final(survey, published[year].versions, place) for year, survey in surveys.items()}
        for year in due:
            known = {at: Decimal(found[name]) for at, found in growth.items() if name in found and at - 1 in surveys}
            if (change := safe_change(year, place, published, final, known)) is not None:
                growth[year][name] = str(change)
    for year in due:
        surveys[year].sales_growth = growth[year]
        surveys[year].save(update_fields=["sales_growth"])


def _final(survey: ReturnRound, versions: list[Version], place: int) -> dict[int, int]:
    filed = dict(FirmReturn.objects.counted().filter(year=survey.year_id).values_list("firm_id", MEASURES[place]))
    counted = {one.firm: one.amounts[place] for one in versions if one.until is None}
    return {firm: amount for firm, amount in counted.items() if filed.get(firm) == amount}
