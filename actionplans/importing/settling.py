"""Normalise imported weights to percentages and move dates into the year."""

from collections.abc import Collection, Sequence
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.domain.defaults import fill_blanks
from actionplans.domain.shares import FULL, filled, of_whole, rounded, sum_of
from actionplans.importing.columns import MONTH_COLUMNS
from actionplans.importing.plans import ReadPlan
from actionplans.models import Activity
from council.models import ProgramYear
from persian.digits import localised
from persian.jalali import format_day, years_later
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Checked


# Weights ----------------------------------------------------------------------
def settle_weights(plans: list[ReadPlan], checked: Checked, bare: Collection[str]) -> None:
    """``bare``: the columns whose numbers may be parts of one, because no cell says that it is a percent."""
    if "weight" in bare:
        convert_activity_fractions(plans, checked)
    if "plan_weight" in bare:
        convert_plan_fractions(plans, checked)
    settle_plans(plans, checked)
    unweighted = [plan for plan in plans if has_only_unweighted_activities(plan)]
    for plan in plans:
        fill_activity_weights(plan)
    if unweighted:
        text = ngettext(
            "%(count)s plan has no activity weights, so its activities are weighted equally.",
            "%(count)s plans have no activity weights, so their activities are weighted equally.",
            len(unweighted),
        )
        checked.notes.append(text % {"count": localised(len(unweighted))})


def convert_activity_fractions(plans: list[ReadPlan], checked: Checked) -> None:
    """Turn 0.25 into 25 if the activity weights add up to one, within a plan or over the whole file."""
    activities = [activity for plan in plans for _line, activity in plan.activities]
    sums = [sum_of([activity.weight for _line, activity in plan.activities]) for plan in plans]
    if are_fractions([activity.weight for activity in activities], [*sums, sum_of(sums)], checked):
        for activity in activities:
            if activity.weight:
                activity.weight *= 100


def convert_plan_fractions(plans: list[ReadPlan], checked: Checked) -> None:
    """Turn 0.25 into 25 if the plan weights add up to one."""
    weights = [plan.weight for plan in plans]
    if are_fractions(weights, [sum_of(weights)], checked):
        for plan in plans:
            if plan.weight:
                plan.weight *= 100


def has_only_unweighted_activities(plan: ReadPlan) -> bool:
    return bool(plan.activities) and not any(activity.weight for _line, activity in plan.activities)


def fill_activity_weights(plan: ReadPlan) -> None:
    """Give each activity its share of the plan. Those without a weight share equally what the others leave."""
    weights = [activity.weight for _line, activity in plan.activities]
    typed: Sequence[Decimal | None]
    if has_only_unweighted_activities(plan):
        typed = [None] * len(weights)  # zeros count as blanks here
    else:
        for line, activity in plan.activities:
            if activity.weight is None:
                line.warn(_("The activity has no weight, so it gets an equal share of what is left."))
        typed = with_blanks(weights, of_a_plan(weights, plan))
    for (_line, activity), weight, share in zip(plan.activities, typed, filled(typed), strict=True):
        activity.weight = share
        activity.is_weight_blank = weight is None


def are_fractions(weights: list[Decimal | None], sums: list[Decimal], checked: Checked) -> bool:
    """Whether 0.25 means 25%: no weight is above one, and some of them sum to one. Either way the person is told."""
    known = [weight for weight in weights if weight]
    if not known or max(known) > 1:
        return False
    if any(is_near(total, Decimal(1)) for total in sums):
        checked.note(_("The weights are fractions of 1: 0.25 is read as 25%."))
        return True
    checked.warnings.add(
        _("No weight is above 1, but the weights are treated as percentages. If 0.25 means 25%, write 25.")
    )
    return False


def settle_plans(plans: list[ReadPlan], checked: Checked) -> None:
    """Without weights, plans get their activities' sums if those are shares of the year; otherwise they stay blank."""
    sums = [sum_of([activity.weight for _line, activity in plan.activities]) for plan in plans]
    weights = [plan.weight for plan in plans]
    if not any(weights) and plans:
        are_parts = len(plans) > 1 and is_near(sum(sums, Decimal(0)), FULL)
        weights = [total or None for total in sums] if are_parts else [None] * len(plans)
        if not are_parts:
            checked.notes.append(_("The file has no plan weights, so the plans are weighted equally."))
    for plan, weight in zip(plans, weights, strict=True):
        if weight is None and any(weights):
            plan.line.warn(_("The plan has no weight, so it gets an equal share of what is left."))
    settled = with_blanks(weights, whole([weight or Decimal(0) for weight in weights]))
    for plan, weight in zip(plans, settled, strict=True):
        plan.weight = weight


def with_blanks(given: Sequence[Decimal | None], settled: Sequence[Decimal]) -> list[Decimal | None]:
    return [None if old is None else new for old, new in zip(given, settled, strict=True)]


def of_a_plan(weights: Sequence[Decimal | None], plan: ReadPlan) -> list[Decimal]:
    """Convert shares of the year to shares of the plan."""
    said = [weight or Decimal(0) for weight in weights]
    total = sum_of(said)
    are_parts_of_year = plan.weight and total and is_near(total, plan.weight) and not is_near(total, FULL)
    if not are_parts_of_year:
        return whole(said)
    plan.line.warn(_("The activity weights add up to their plan’s weight, so they are scaled to add up to 100."))
    return of_whole(said)


def whole(weights: list[Decimal]) -> list[Decimal]:
    """Scale weights that nearly sum to 100, such as three times 33.33; only round others."""
    return of_whole(weights) if is_near(sum_of(weights), FULL) else rounded(weights)


def is_near(one: Decimal, other: Decimal) -> bool:
    return abs(one - other) <= Decimal("0.05")


# Days -------------------------------------------------------------------------
def settle_days(plans: list[ReadPlan], year: ProgramYear, checked: Checked, from_year: int) -> None:
    """Move the dates of a file for ``from_year`` into the year, and cut them to it. An open end becomes the year's."""
    activities = [one for plan in plans for one in plan.activities]
    if from_year != year.year:
        years = {"old": localised(from_year), "new": localised(year.year)}
        checked.notes.append(
            _("The dates in the file are in %(old)s. They are moved to the same dates in %(new)s.") % years
        )
    undated = [line for line, activity in activities if not activity.start and not activity.finish]
    for line in undated:
        warn_of_unmarked_months(line)
    for line, activity in activities:
        shift_dates(activity, years=year.year - from_year)
        fill_missing_dates(line, activity, year)
        if cut(activity, year):
            warn_of_shortening(line, activity)
    if undated:
        text = ngettext(
            "%(count)s activity has no dates, so it will run from its approval to the end of the year.",
            "%(count)s activities have no dates, so they will run from their approval to the end of the year.",
            len(undated),
        )
        checked.notes.append(text % {"count": localised(len(undated))})


def warn_of_unmarked_months(line: Line) -> None:
    """Warn if an undated row is part of a Gantt chart, whose months may be coloured instead of marked."""
    if line.cells.keys() & MONTH_COLUMNS.keys():
        line.warn(_("No month is marked. Cell colours are not read: type a mark, such as *, under each month of work."))


def shift_dates(activity: Activity, *, years: int) -> None:
    if activity.start:
        activity.start = years_later(activity.start, years)
    if activity.finish:
        activity.finish = years_later(activity.finish, years)


def fill_missing_dates(line: Line, activity: Activity, year: ProgramYear) -> None:
    if activity.start and not activity.finish:
        line.warn(_("The activity has no finish date, so it will run until the end of the year."))
    elif activity.finish and not activity.start:
        if activity.profile == activity.Profile.MILESTONE:
            activity.start = activity.finish
        else:
            line.warn(_("The activity has no start date, so it will start when the plan is approved."))
    fill_blanks(activity, year)


def warn_of_shortening(line: Line, activity: Activity) -> None:
    text = _("“%(activity)s” extends beyond the year, so it is shortened to run from %(start)s to %(finish)s.")
    days = {"start": format_day(activity.start), "finish": format_day(activity.finish)}
    line.warn(text % {"activity": activity.title, **days})
    if line.has("amount"):
        line.warn(_("The budget is imported in full, although part of the work is in another year."))


def cut(activity: Any, year: ProgramYear) -> bool:
    """Clamp the dates to the year and return whether they changed."""
    start, finish = activity.start, activity.finish
    activity.start = min(max(start, year.start), year.end)
    activity.finish = max(min(finish, year.end), year.start)
    return (start, finish) != (activity.start, activity.finish)
