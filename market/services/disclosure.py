"""Whether a released case may show its amount. Readers can subtract it from every published sum that includes it."""

from django.db.models import Q

from market.domain.cases.sums import has_firm_reports
from market.domain.cases.suppression import NewCase, Support
from market.models import ProcurementCase
from market.services.case_cells import new_cases

DISCLOSED = Q(released_at__isnull=False, amount_withheld=False)


def lock_batch(case: ProcurementCase) -> None:
    """So that two releases at once cannot each rely on the other's amount being unknown."""
    if case.batch is not None:
        batch = ProcurementCase.objects.filter(batch=case.batch)
        list(batch.select_for_update(of=("self",)).order_by("pk").values_list("pk"))


def may_show_amount(case: ProcurementCase) -> bool:
    """True if every figure that the case moved still rests on enough other filers and buyers of the same batch.

    The batch is what matters, because the difference between two publications gives its sums.
    """
    if case.batch is None:
        return False
    batch = ProcurementCase.objects.filter(batch=case.batch)
    rows: list[NewCase] = new_cases(batch.filter(~DISCLOSED | Q(pk=case.pk)))
    own = next(row for row in rows if row.pk == case.pk)
    by_reporter = has_firm_reports(batch)
    for cell in own.cells:
        others = [row for row in rows if row is not own and cell in row.cells]
        reporters = {row.filer if by_reporter else row.pk for row in others}
        if not Support(len(reporters), len({row.buyer for row in others})).is_enough:
            return False
    return True


def review_withheld_amounts(batch: int) -> None:
    """Cases that were released before their publication show their amounts now, where that is safe."""
    for case in ProcurementCase.objects.released().filter(batch=batch, amount_withheld=True).order_by("released_at"):
        if may_show_amount(case):
            ProcurementCase.objects.filter(pk=case.pk).update(amount_withheld=False)
