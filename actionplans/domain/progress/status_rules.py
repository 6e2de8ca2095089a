"""The status of an activity, a plan and a year, from unrounded figures. ``docs/guide/progress.md`` has the table."""

import datetime as dt
from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from actionplans.domain.progress.facts import (
    ActivityFigures,
    DisplayStatus,
    Outcome,
    PlanFigures,
    Status,
    Unrated,
    YearFigures,
    reaches_month,
)
from persian.numbers import rounded_percent

FULL = 100
ON_TRACK_POINTS = 10
AT_RISK_POINTS = 20
# Where a year's plans have no current verified figure. At equal weight the first names the year.
UNKNOWN = (Unrated.UPDATE_OVERDUE, Unrated.AWAITING, Unrated.UNVERIFIED)
CLOSING_VERDICTS = (Status.DONE, *Outcome)
# The statuses of an open year that rest on current verified figures.
CURRENT = (Status.ON_TRACK, Status.AT_RISK, Status.BEHIND, Status.NOT_STARTED, Unrated.IN_PROGRESS)
MARGIN_POINTS = 5


def by_points(expected: Fraction, verified: Fraction) -> Status:
    short = expected - verified
    if short <= ON_TRACK_POINTS:
        return Status.ON_TRACK if verified else Status.NOT_STARTED
    return Status.AT_RISK if short <= AT_RISK_POINTS else Status.BEHIND


def rating(expected: Fraction, verified: Fraction) -> Status:
    """For an unfinished plan or activity, which is not on track once all of it is due."""
    status = by_points(expected, verified)
    return Status.AT_RISK if expected == FULL and status == Status.ON_TRACK else status


def has_schedule(plans: Iterable[tuple[Decimal | int, Iterable[ActivityFigures]]]) -> bool:
    """Whether undated activities hold at most a quarter of the weight. ``plans``: each one's weight and activities."""
    weights = [(weight * row.facts.weight, row.has_schedule) for weight, rows in plans for row in rows]
    undated = sum(weight for weight, is_dated in weights if not is_dated)
    return 4 * undated <= sum(weight for weight, _is_dated in weights)


def as_shown(status: Status, *, has_schedule: bool) -> DisplayStatus:
    """Without a schedule there is no track to be on."""
    return Unrated.IN_PROGRESS if status == Status.ON_TRACK and not has_schedule else status


def outcome(verified: Fraction) -> Outcome:
    if verified >= FULL - AT_RISK_POINTS:
        return Outcome.ALMOST_COMPLETE if verified >= FULL - ON_TRACK_POINTS else Outcome.MOSTLY_DONE
    return Outcome.PARTLY_DONE if verified else Outcome.NOT_DONE


def closing_verdict(figure: Fraction) -> DisplayStatus:
    return Status.DONE if figure == FULL else outcome(figure)


def confirmed_status(status: DisplayStatus, latest: Fraction) -> DisplayStatus:
    """A closing verdict stands only if the latest figure gives the same one. ``status`` is by the verified figure."""
    return Unrated.AWAITING if status in CLOSING_VERDICTS and closing_verdict(latest) != status else status


def shows_latest(status: DisplayStatus, verified: Fraction, latest: Fraction, *, is_closed_year: bool = False) -> bool:
    """Whether the latest figure follows the verified one. ``status``: as shown."""
    if is_closed_year or status in CLOSING_VERDICTS:
        return abs(latest - verified) >= MARGIN_POINTS
    return status not in CURRENT and rounded_percent(latest) != rounded_percent(verified)


@dataclass(frozen=True)
class Work:
    """What the status of a plan or an activity rests on. Without a cutoff, no further report is awaited."""

    planned: Fraction
    expected: Fraction
    verified: Fraction
    latest: Fraction
    reported_on: dt.date | None
    verified_on: dt.date | None
    finish: dt.date
    cutoff: dt.date | None
    is_overdue: bool
    is_final: bool
    is_stopped: bool
    has_schedule: bool = True
    is_reported_complete: bool = False  # all of the overdue work is, so only its verification is missing

    @property
    def has_current_report(self) -> bool:
        return self.reported_on is not None and (self.cutoff is None or self.reported_on >= self.cutoff)


def display_status(work: Work) -> DisplayStatus:
    return confirmed_status(verified_status(work), work.latest)


def verified_status(work: Work) -> DisplayStatus:
    """The first rule that fits, before the latest figure is asked to confirm it."""
    if work.is_stopped or work.verified == FULL:
        return Status.STOPPED if work.is_stopped else Status.DONE
    if work.reported_on and not work.verified_on:
        return Unrated.UNVERIFIED
    if work.is_final:
        return outcome(work.verified) if reaches_month(work.verified_on, work.finish) else Unrated.NO_FINAL_REPORT
    if work.is_overdue:
        return Unrated.AWAITING if work.has_current_report or work.is_reported_complete else Unrated.UPDATE_OVERDUE
    if not work.reported_on:
        return Unrated.NO_REPORT if work.planned else Status.NOT_STARTED
    return as_shown(rating(work.expected, work.verified), has_schedule=work.has_schedule)


def api_status(work: Work, last_expected: Fraction) -> Status:
    """``last_expected``: what was expected on the date of the newest verified report."""
    shown = verified_status(work)
    if isinstance(shown, Status):
        return shown
    if shown == Unrated.IN_PROGRESS:
        return Status.ON_TRACK
    if work.is_final:
        return by_points(Fraction(FULL), work.verified)
    return rating(last_expected, work.verified) if work.verified_on else Status.NOT_STARTED


def is_delay_unsettled(work: Work) -> bool:
    """Whether waiting reports decide how late a plan is: it has neither a current nor a final verified report."""
    return verified_status(work) not in (*CURRENT, *CLOSING_VERDICTS)


def shortfall(plan: PlanFigures) -> Fraction:
    """Points short of expected. Unverified is not late: see ``is_delay_unsettled``."""
    return -(plan.as_reported or plan).gap


def is_far_behind(plan: PlanFigures) -> bool:
    """Whether an annual report must give a reason and a corrective action."""
    return shortfall(plan) > ON_TRACK_POINTS


def fell_short(plan: PlanFigures) -> bool:
    """Whether a plan is listed among the delays. Within ten points it is only for one of these further reasons."""
    measured = plan.as_reported or plan
    is_flagged = measured.display_status in (Status.AT_RISK, Status.STOPPED, Unrated.UPDATE_OVERDUE)
    missed_deadline = plan.update_overdue and any(row.missed_deadline for row in measured.activities)
    return is_far_behind(plan) or (shortfall(plan) > 0 and (is_flagged or missed_deadline))


def year_status(year: YearFigures) -> DisplayStatus:
    return confirmed_status(verified_year_status(year), Fraction(year.latest or 0))


def verified_year_status(year: YearFigures) -> DisplayStatus:
    verified = Fraction(year.verified or 0)
    if verified == FULL:
        return Status.DONE
    if not year.is_final:
        return open_year_status(year)
    if year.has_verification:
        return outcome(verified)
    return Unrated.UNVERIFIED if year.has_report else Unrated.NO_FINAL_REPORT


def open_year_status(year: YearFigures) -> DisplayStatus:
    def weight(status: DisplayStatus) -> Decimal:
        return sum((plan.weight for plan in year.plans if plan.display_status == status), Decimal(0))

    quarter = sum((plan.weight for plan in year.plans), Decimal(0)) / 4
    if sum(map(weight, UNKNOWN)) > quarter:
        return max(UNKNOWN, key=weight)
    if not year.has_report:
        return Unrated.NO_REPORT if year.planned else Status.NOT_STARTED
    if not year.has_verification:
        return Unrated.UNVERIFIED
    status = by_points(Fraction(year.expected or 0), Fraction(year.verified or 0))
    if status != Status.BEHIND and weight(Status.BEHIND) > quarter:
        return Status.AT_RISK
    return as_shown(status, has_schedule=year.has_schedule)


def is_year_overdue(year: YearFigures) -> bool:
    """The API's flag. A year of unverified reports is overdue once none of its unfinished plans has a current one."""
    plans = (replace(plan, display_status=status_for_overdue_flag(plan)) for plan in year.plans)
    status = verified_year_status(replace(year, plans=tuple(plans)))
    if status != Unrated.UNVERIFIED:
        return status in UNKNOWN
    unfinished = [plan for plan in year.plans if plan.display_status == status and plan.reported != FULL]
    return bool(unfinished) and all(plan.update_overdue for plan in unfinished)


def status_for_overdue_flag(plan: PlanFigures) -> DisplayStatus:
    """A plan verified as complete is done. Any other without a current report is overdue, even if reported complete."""
    if plan.status == Status.DONE:
        return Status.DONE
    is_silent = plan.display_status == Unrated.AWAITING and not plan.has_current_report
    return Unrated.UPDATE_OVERDUE if is_silent else plan.display_status
