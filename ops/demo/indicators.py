"""Indicator readings of the live demo. What the portal has records of is counted, and only the rest is invented."""

import datetime as dt
from collections.abc import Callable
from fractions import Fraction

from django.core.exceptions import ValidationError

from actionplans import services
from actionplans.models import Indicator, IndicatorReading, ProgressEntry
from council.models import ProgramYear
from handover.models import Duty
from market.domain.findings.standing import gaps_closed_in
from members.models import Network, NetworkMember
from ops.demo import dates
from ops.demo.context import Demo, pick
from ops.demo.progress import RECORDED_AFTER, VERIFIED_AFTER, content_of, pace_of
from persian import jalali
from reports.domain.results.figures import survey_of

JOBS_ADDED = "jobs-added"


def gaps_closed(year: ProgramYear, day: dt.date) -> int:
    """A gap counts from the day of the report that proves it closed."""
    return int(gaps_closed_in(year).filter(closing_entry__as_of__lte=day).count())


def firms_in_networks(_year: ProgramYear, day: dt.date) -> int:
    members = NetworkMember.objects.in_force(day).filter(network__kind=Network.Kind.BUSINESS)
    return len(set(members.values_list("firm", flat=True)))


def tasks_accepted(_year: ProgramYear, day: dt.date) -> int:
    return int(Duty.objects.filter(accepted_on__lte=day).count())


def jobs_added(year: ProgramYear, _day: dt.date) -> int | None:
    """None until the year's survey publishes it."""
    survey = survey_of(year, list(ProgramYear.objects.filter(year=year.year - 1)))
    return survey.jobs_added if survey else None


COUNTS: dict[str, Callable[[ProgramYear, dt.date], int | None]] = {
    "gaps-closed": gaps_closed,
    "firms-in-networks": firms_in_networks,
    "tasks-accepted": tasks_accepted,
    JOBS_ADDED: jobs_added,
}


def count_key(demo: Demo, indicator: Indicator) -> str:
    return str(content_of(demo, indicator.plan)["indicator"][indicator.number - 1].get("counts", ""))


def read_indicators(demo: Demo, year: ProgramYear) -> None:
    """Every quarter of the current year, and twice in an earlier one."""
    is_current = year.year == jalali.year_of(demo.today)
    indicators = list(Indicator.objects.filter(plan__year=year).select_related("plan__year"))
    for month, day in dates.report_days(year.year, demo.today).items():
        if month in (dates.QUARTERS if is_current else dates.HALF_YEARS):
            read_and_verify(demo, indicators, day, known_on=day)


def read_previous_jobs(demo: Demo, year: ProgramYear) -> None:
    """Take the jobs added from the closed survey, before its year is closed."""
    previous = demo.previous(year)
    _opens, _due, closes = dates.survey_days(previous.year)
    if previous != demo.base and closes <= demo.today:
        indicators = Indicator.objects.filter(plan__year=previous).select_related("plan__year")
        surveyed = [row for row in indicators if count_key(demo, row) == JOBS_ADDED]
        read_and_verify(demo, surveyed, previous.end, known_on=closes)


def read_and_verify(demo: Demo, indicators: list[Indicator], day: dt.date, *, known_on: dt.date) -> None:
    with demo.on(known_on + RECORDED_AFTER, hour=11):
        readings = [read_indicator(demo, indicator, day) for indicator in indicators]
    with demo.on(known_on + VERIFIED_AFTER, hour=12):
        for reading in filter(None, readings):
            services.verify_reading(reading=reading, by=demo.user("supervisor"))


def read_indicator(demo: Demo, indicator: Indicator, day: dt.date) -> IndicatorReading | None:
    """None if the count is not published or not recorded."""
    by = demo.user("facilitator")
    reading: IndicatorReading
    if indicator.measure:
        try:
            reading = services.take_reading(indicator=indicator, as_of=day, by=by)
        except ValidationError as error:
            if getattr(error, "code", None) in ("too_few", "not_recorded"):
                return None
            raise
        return reading
    key = count_key(demo, indicator)
    value = COUNTS[key](indicator.plan.year, day) if key else indicator.baseline_value + gain_by(demo, indicator, day)
    if value is None:
        return None
    note = demo.text(f"count: {key}") if key else ""
    reading = services.record_reading(indicator=indicator, as_of=day, value=value, note=note, by=by, typos=())
    return reading


def gain_by(demo: Demo, indicator: Indicator, day: dt.date) -> int:
    """An invented gain that follows the activity which delivers it, or else the plan's pace."""
    if number := content_of(demo, indicator.plan)["indicator"][indicator.number - 1].get("activity"):
        reports = ProgressEntry.objects.filter(activity__plan=indicator.plan, activity__number=number, as_of__lte=day)
        percent = reports.order_by("as_of").values_list("percent", flat=True).last() or 0
        return int((indicator.target - indicator.baseline_value) * percent / 100)
    elapsed = Fraction(jalali.to_jalali(day)[1], 12)
    luck = Fraction(pick(92, 112, indicator.key), 100)
    return round(Fraction(indicator.target - indicator.baseline_value) * elapsed * pace_of(demo, indicator.plan) * luck)
