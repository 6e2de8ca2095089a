"""An indicator's verified or reported value, whether and how far its target is met, and a plan's headline indicator.

Every page, document and export takes these from here.
"""

import datetime as dt
from collections.abc import Iterable
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, TypeVar

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from actionplans.models import Indicator, IndicatorReading, Verification
from persian.jalali import format_day
from persian.numbers import number

LEVELS: list[str] = [Indicator.Level.IMPACT, Indicator.Level.OUTCOME, Indicator.Level.OUTPUT]
COLUMNS = {"verified": "value", "verified_as_of": "reading__as_of", "verified_at": "at", "verified_reading": "reading"}


def verdicts_in_force(indicator: Any, until: Any = None) -> QuerySet[Verification]:
    """The last verdict of each verified reading, newest reading first. Both arguments may be ``OuterRef``s."""
    later = Verification.objects.filter(reading=OuterRef("reading"), pk__gt=OuterRef("pk"))
    rows = Verification.objects.filter(
        ~Exists(later), reading__indicator=indicator, verdict=Verification.Verdict.VERIFIED
    )
    if until is not None:
        rows = rows.filter(reading__as_of__lte=until)
    return rows.order_by("-reading__as_of", "-reading_id")


def verified_value(indicator: Any, until: Any = None) -> Subquery:
    """The supervisor's figure for the newest verified reading up to ``until``, as an SQL expression."""
    return Subquery(verdicts_in_force(indicator, until).values("value")[:1])


def reported_value(indicator: Any, until: dt.date = dt.date.max) -> Subquery:
    """The newest reading up to ``until`` that was not returned or withdrawn, as an SQL expression."""
    readings = IndicatorReading.objects.counting().filter(indicator=indicator, as_of__lte=until)
    return Subquery(readings.order_by("-as_of", "-pk").values("value")[:1])


def with_verified(indicators: QuerySet[Any], until: dt.date | None = None, *more: str) -> QuerySet[Any]:
    """Annotate ``verified``, its reading's date as ``verified_as_of``, and any ``more`` of ``COLUMNS``."""
    verdicts = verdicts_in_force(OuterRef("pk"), until)
    names = ("verified", "verified_as_of", *more)
    return indicators.annotate(**{name: Subquery(verdicts.values(COLUMNS[name])[:1]) for name in names})


def meets_target(value: Decimal | None, target: Decimal | None, direction: str) -> bool:
    if value is None or target is None:
        return False
    return value <= target if direction == Indicator.Direction.DOWN else value >= target


def share_of_target(value: Decimal | None, indicator: Indicator) -> Decimal | None:
    """In percent: of the target, or where lower is better, of the way down to it from the starting value.

    Where there was no way to go, a met target is 100 and a missed one has no share.
    """
    if value is None:
        return None
    gained, needed = value, indicator.target
    if indicator.direction == Indicator.Direction.DOWN:
        gained, needed = indicator.baseline_value - value, indicator.baseline_value - indicator.target
    if needed <= 0:
        return Decimal(100) if meets_target(value, indicator.target, indicator.direction) else None
    return max(100 * gained / needed, Decimal(0))


def target_is_met() -> Q:
    """``meets_target`` as a filter on the rows of ``with_verified``."""
    is_down = Q(direction=Indicator.Direction.DOWN)
    return (is_down & Q(verified__lte=F("target"))) | (~is_down & Q(verified__gte=F("target")))


@dataclass(frozen=True)
class Result:
    """An indicator's verified value, the date of that reading, and the target in force.

    ``reported`` is shown in place of a missing verified value, and never meets or misses a target.
    """

    indicator: Indicator
    value: Decimal | None
    target: Decimal
    as_of: dt.date | None = field(default=None, kw_only=True)
    is_retired: bool = field(default=False, kw_only=True)
    lacks_final_report: bool = field(default=False, kw_only=True)  # its plan has no verified final report
    reported: Decimal | None = field(default=None, kw_only=True)

    @property
    def is_reported_only(self) -> bool:
        return self.value is None and self.reported is not None

    @property
    def text(self) -> str:
        """“64”, “64 reported, not verified” or “No data”."""
        if self.is_reported_only:
            return " ".join([number(self.reported), _("reported, not verified")])
        return _("No data") if self.value is None else number(self.value)

    @property
    def is_met(self) -> bool:
        return meets_target(self.value, self.target, self.indicator.direction)

    @property
    def falls_short(self) -> bool:
        return self.value is not None and not self.is_met and not self.is_retired

    @property
    def is_missed(self) -> bool:
        """Without a final report, nobody knows whether the target was reached after the last reading."""
        return self.falls_short and not self.lacks_final_report

    @property
    def not_reached_by(self) -> str:
        """What to say in place of “missed” in a plan without a verified final report; otherwise empty."""
        if self.falls_short and self.lacks_final_report:
            return _("not reached by %(day)s") % {"day": format_day(self.as_of)}
        return ""


AnyResult = TypeVar("AnyResult", bound=Result)


def reported_count(results: Iterable[Result]) -> str:
    """Return “3 reported, not verified” to follow a count of targets met; empty if there are none."""
    count = sum(row.is_reported_only for row in results)
    return pgettext("indicators", "%(count)s reported, not verified") % {"count": number(count)} if count else ""


def headline_result(results: Iterable[AnyResult]) -> AnyResult | None:
    """Of one plan's indicators in force, the first of the highest level, whatever its result."""
    in_force = (row for row in results if not row.is_retired)
    return min(in_force, key=lambda row: (LEVELS.index(row.indicator.level), row.indicator.number), default=None)
