"""A new figure that is worse than unverified ones of earlier days. Any of them may be the typo."""

import datetime as dt
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.db.models import OuterRef, Subquery
from django.utils.translation import gettext as _

from actionplans.domain.replacing import get_place
from actionplans.models import Indicator, MonthLock, ProgressEntry, Verification
from actionplans.models.month import HOW_TO_REOPEN
from council.models import ProgramYear
from persian.jalali import month_of_year, to_jalali


@dataclass
class Fall:
    """``doubted``: the unverified rows that ``row`` is worse than, newest first.

    ``base``: the figure before them all, which ``row`` follows if they are all withdrawn.
    """

    row: Any
    doubted: list[Any]
    base: Decimal | None = None

    def find_floor(self, typos: Sequence[Any]) -> Decimal | None:
        """Return the figure that ``row`` follows once these rows are withdrawn."""
        return next((get_figure(old) for old in self.doubted if old not in typos), self.base)


def get_figure(row: Any) -> Decimal:
    figure: Decimal = row.percent if isinstance(row, ProgressEntry) else row.value
    return figure


def is_worse(row: Any, than: Decimal) -> bool:
    is_higher_better = isinstance(row, ProgressEntry) or row.indicator.direction == Indicator.Direction.UP
    return get_figure(row) < than if is_higher_better else get_figure(row) > than


class EarlierFigures:
    """The figures that count for the subjects of these unsaved reports, or of these readings. No query for each."""

    def __init__(self, rows: Sequence[Any]) -> None:
        self.by_subject: dict[int, list[Any]] = defaultdict(list)  # newest first
        self.closed_months: dict[int, Any] = {}  # by year, read when first needed
        if not rows:
            return
        stored = type(rows[0]).objects.counting().not_replaced()
        subjects, days = zip(*map(get_place, rows), strict=True)
        stored = stored.filter(as_of__lte=max(days), **{f"{stored.subject_field}__in": set(subjects)})
        if not isinstance(rows[0], ProgressEntry):
            newest = Verification.objects.filter(reading=OuterRef("pk")).order_by("-pk")
            stored = stored.annotate(verified_value=Subquery(newest.values("value")[:1]))
        for old in stored.order_by("-as_of", "-pk").prefetch_related(f"{stored.subject_field}__plan__year"):
            self.by_subject[get_place(old)[0]].append(old)

    def find_fall(self, row: Any, *, after: dt.date | None = None) -> Fall | None:
        """Go back to a figure that is verified, counted by the portal, or no better than the row's.

        So a decrease that was explained once is not asked about every month. ``after``: look no further than this day.
        """
        subject, day = get_place(row)
        fall = Fall(row, [])
        for old in self.by_subject[subject]:
            is_being_replaced = old.as_of == day and not old.is_seen
            if old.as_of > day or is_being_replaced:
                continue
            if after and old.as_of <= after:
                break
            is_certain = old.is_seen or getattr(old, "may_be_automatic", False)
            if is_certain or not is_worse(row, get_figure(old)):
                verified = getattr(old, "verified_value", None)
                fall.base = get_figure(old) if verified is None else verified
                break
            fall.doubted.append(old)
        return fall if fall.doubted else None

    def describe_lock(self, old: Any) -> str:
        """Return what has to be reopened before this figure can be withdrawn, or ''."""
        year = old.plan.year
        if year.state == ProgramYear.State.CLOSED:
            return _("The year is closed. Reopen it first.")
        if year.pk not in self.closed_months:
            self.closed_months[year.pk] = MonthLock.objects.locked_months(year)
        month = to_jalali(old.as_of)[1]
        if month not in self.closed_months[year.pk]:
            return ""
        text = _("%(month)s is closed. To withdraw this figure, reopen that month first.")
        return f"{text % {'month': month_of_year(year.year, month)}} {HOW_TO_REOPEN}"
