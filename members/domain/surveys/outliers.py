"""Survey answers that may be mistyped, because they differ threefold from what is known of the firm."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from members.domain.surveys.aggregates import STAFF_BELOW
from members.models import FirmReturn, ReturnRound
from persian.digits import localised
from persian.numbers import number

FACTOR = 3
SMALLEST_CHANGE = {"staff": 1, "women": 10, "graduates": 10, "local_sales": 1, "exports": 1}
OFTEN_ZERO = ("local_sales", "exports")


def is_threefold(name: str, old: int, new: int) -> bool:
    low, high = sorted([old, new])
    return high >= FACTOR * low and high - low >= SMALLEST_CHANGE[name] and bool(low or name not in OFTEN_ZERO)


def nearest(responses: Iterable[FirmReturn], year: int) -> FirmReturn | None:
    """The firm's response for the closest other year; of two, the earlier."""
    others = [row for row in responses if row.year.year != year]
    return min(others, key=lambda row: (abs(row.year.year - year), row.year.year), default=None)


def large_changes(figures: Mapping[str, Any], other: FirmReturn | None) -> list[str]:
    """A sentence for each of these figures that differs threefold from the other response."""
    if other is None:
        return []
    labels = {field.name: capfirst(field.verbose_name) for field in FirmReturn._meta.fields}
    text = _("%(figure)s: %(new)s, compared with %(old)s in %(year)s.")
    year = localised(other.year.year)
    return [
        text % {"figure": labels[name], "new": number(new), "old": number(getattr(other, name)), "year": year}
        for name in SMALLEST_CHANGE
        if (new := figures.get(name)) is not None and is_threefold(name, getattr(other, name), new)
    ]


def responses_to_check(survey: ReturnRound) -> list[tuple[FirmReturn, list[str]]]:
    """A firm's first response is compared with the size in its profile. One query."""
    by_firm = defaultdict(list)
    rows = FirmReturn.objects.counted().filter(firm__returns__year=survey.year_id).select_related("firm", "year")
    for row in rows.only(*SMALLEST_CHANGE, "year__year", "firm__name", "firm__name_en", "firm__size", "firm__state"):
        by_firm[row.firm_id].append(row)
    found = []
    for own in (row for responses in by_firm.values() for row in responses if row.year_id == survey.year_id):
        other = nearest(by_firm[own.firm_id], own.year.year)
        figures = {name: getattr(own, name) for name in SMALLEST_CHANGE}
        if doubts := large_changes(figures, other) if other else _beyond_size(own):
            found.append((own, doubts))
    return found


def _beyond_size(response: FirmReturn) -> list[str]:
    text = _("%(count)s people employed, but the firm’s size is “%(size)s”.")
    return [
        text % {"count": number(response.staff), "size": size.label}
        for below, size in STAFF_BELOW
        if size == response.firm.size and response.staff >= FACTOR * (below - 1)
    ]
