"""Reuse loaded rows as the targets of a foreign key."""

from collections.abc import Iterable

from django.db.models import Model


def attach[M: Model](rows: Iterable[M], field: str, targets: Iterable[Model]) -> list[M]:
    """Like ``select_related(field)``, without the join. A target that is not given loads on access, as usual."""
    found = list(rows)
    by_key = {target.pk: target for target in targets}
    for row in found:
        if target := by_key.get(getattr(row, f"{field}_id")):
            setattr(row, field, target)
    return found
