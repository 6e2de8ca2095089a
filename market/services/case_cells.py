"""Which published figures a case contributes to."""

from collections.abc import Iterable

from django.db.models import QuerySet

from market.domain.cases.suppression import NewCase
from market.models import CaseReason, ProcurementCase


def new_cases(pending: QuerySet[ProcurementCase]) -> list[NewCase]:
    """The figures that the new cases would change. Three queries."""
    reasons = dict.fromkeys(CaseReason.objects.values_list("pk", flat=True))
    chosen: dict[int, set[int]] = {}
    links = ProcurementCase.reasons.through.objects.filter(procurementcase__in=pending)
    for case, reason in links.values_list("procurementcase_id", "casereason_id"):
        chosen.setdefault(case, set()).add(reason)
    rows = pending.values_list("pk", "filer_key", "buyer_key", "winner", "branch", "quarter", "checked_supply")
    return [
        NewCase(pk, filer, buyer, cells_of(winner, branch, quarter, supply, chosen.get(pk, set()), reasons))
        for pk, filer, buyer, winner, branch, quarter, supply in rows
    ]


def cells_of(
    winner: str, branch: int, quarter: int, supply: str, chosen: set[int], reasons: Iterable[int]
) -> frozenset[tuple[object, ...]]:
    """The figures that a case changes. Each reason has two, since the total also reveals the cases without it."""
    if winner not in ProcurementCase.OUTSIDE:
        return frozenset([("winner", winner), ("outside", False)])
    sides = [("reason", reason, reason in chosen) for reason in reasons]
    own = [("winner", winner), ("outside", True), ("branch", branch), ("quarter", quarter), ("supply", supply)]
    return frozenset([*own, *sides])
