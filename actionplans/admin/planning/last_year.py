"""Last year's results on the planning page, beside the plans that continue them."""

from decimal import Decimal
from typing import Any

from actionplans.admin.planning.rows import Past, PlanRow
from actionplans.domain.last_year import Result, read_last_year
from council.models import ProgramYear
from persian.numbers import MILLION


def past_of(result: Result) -> Past:
    sums = result.sums
    return Past(millions(sums.approved), millions(sums.paid_cash), millions(sums.paid_in_kind), result.headline)


def millions(rials: int) -> Decimal | None:
    return Decimal(rials) / MILLION if rials else None


def get_last_year_context(year: ProgramYear, rows: list[PlanRow]) -> dict[str, Any]:
    """Empty once the year has begun, or if no plan continues one of last year."""
    has_begun = year.state in (ProgramYear.State.RUNNING, ProgramYear.State.CLOSED)
    continued = {row.plan.copied_from_id for row in rows} - {None}
    last_year = read_last_year(year.year) if continued and not has_begun else None
    if last_year is None or continued.isdisjoint(last_year.plans):
        return {}
    pasts: dict[int | None, Past] = {pk: past_of(result) for pk, result in last_year.plans.items()}
    for row in rows:
        row.past = pasts.get(row.plan.copied_from_id)
    return {
        "last_year": last_year,
        "last_total": past_of(last_year.total),
        "has_ended_plans": bool(pasts.keys() - continued),
    }
