"""The published table of statuses, applied to the stored rows apart from the code under test."""

import datetime as dt
from fractions import Fraction
from itertools import product

from persian.jalali import to_jalali
from persian.numbers import rounded_percent
from tests.simulation.council.records import baseline_on, counting, progress_of

RATINGS = {"not_started": "Not started", "on_track": "On track", "at_risk": "At risk", "behind": "Behind schedule"}
ROUNDING = Fraction(1, 200)  # of the API's expected figure


def cutoff_on(year, day, today):
    allowance = dt.timedelta(days=31 * year.verification_interval + 35)
    return min((today if day == year.end else day) - allowance, year.end)


def newest_date(plan, day, *, verified):
    rows, last = baseline_on(plan, day).activities.all(), min(day, plan.stopped_on or day)
    reports = [counting(row.activity.entries.all(), last, verified=verified)[0] for row in rows]
    return max((report.as_of for report in reports if report), default=None)


def overdue_words(plan, day, cutoff, reported_on):
    """For a plan with no current verified report. It awaits verification if all that is owed is reported complete."""
    baseline, complete = baseline_on(plan, day), []
    for row in baseline.activities.all():
        (newest, _verdict), (verified, verdict) = (
            counting(row.activity.entries.all(), day, verified=kind) for kind in (False, True)
        )
        has_begun = (row.finish if row.profile == "milestone" else row.start) <= cutoff
        if has_begun and not (verdict and verdict.percent == 100):
            complete.append(newest != verified and newest.percent == 100)
    if (reported_on and reported_on >= cutoff) or all(complete):
        return {"Awaiting verification"}
    if any(complete) and baseline.in_force_on > cutoff:  # an earlier schedule may owe nothing of the rest
        return {"Awaiting verification", "Update overdue"}
    return {"Update overdue"}


def undated_weight(plan, day):
    current, year = baseline_on(plan, day), plan.year
    versions = list(plan.baselines.filter(version__lte=current.version).order_by("version"))
    while len(versions) > 1 and versions[1].decision.paper:
        del versions[0]
    weight = 0
    for row in current.activities.all():
        history = row.activity.baseline_rows.filter(baseline__in=versions).order_by("baseline__version")
        blank_starts = (history[0].baseline.in_force_on, year.start)
        has_start = [one.start not in blank_starts if one.has_dates is None else one.has_dates for one in history]
        if not any(has_start) and all(one.finish == year.end and one.profile != "milestone" for one in history):
            weight += row.weight
    return weight


def rating(expected, verified):
    if expected - verified > 20:
        return "behind"
    if expected - verified > 10 or expected >= 100:
        return "at_risk"
    return "on_track" if verified else "not_started"


def allowed_statuses(plan, day, today, row):
    """Pairs of the words on the page and the API's status. ``row`` is the API's, whose freshness is checked apart."""
    _weight, planned, _reported, verified = progress_of(plan, day)
    reported_on, verified_on = (newest_date(plan, day, verified=kind) for kind in (False, True))
    is_stopped = plan.stopped_on and plan.stopped_on <= day
    if is_stopped or verified == 100:
        return {("Stopped", "stopped") if is_stopped else (closing_words(verified, latest_of(plan, day)), "done")}
    if reported_on and not verified_on:
        return {("Not verified", "behind" if row["is_final"] else "not_started")}
    if row["is_final"]:
        return {final_status(plan, verified, verified_on)}
    if row["update_overdue"]:
        words = overdue_words(plan, day, cutoff_on(plan.year, day, today), reported_on)
        return set(product(words, RATINGS if verified_on else ["not_started"]))
    if not reported_on:
        return {("No report yet" if planned else "Not started", "not_started")}
    return rated_statuses(plan, day, today, row, verified, verified_on)


def rated_statuses(plan, day, today, row, verified, verified_on):
    if not row["has_schedule"]:
        can_be_late = (
            plan.year.end in (verified_on, cutoff_on(plan.year, day, today)) or undated_weight(plan, day) < 100
        )
        late = {(RATINGS[status], status) for status in ("at_risk", "behind") if can_be_late}
        return late | {("In progress", "on_track") if verified else ("Not started", "not_started")}
    statuses = {rating(Fraction(row["expected"]) + error, verified) for error in (-ROUNDING, ROUNDING)}
    return {(RATINGS[status], status) for status in statuses}


def final_status(plan, verified, verified_on):
    status = "on_track" if verified >= 90 else "at_risk" if verified >= 80 else "behind"
    finish = max(row.finish for row in baseline_on(plan, plan.year.end).activities.all())
    if not verified_on or to_jalali(verified_on)[:2] < to_jalali(finish)[:2]:
        return "No verified final report", status
    return closing_words(verified, latest_of(plan, plan.year.end)), status


def closing_words(*figures):
    steps = {100: "Completed", 90: "Almost complete", 80: "Mostly done", 0: "Partly done"}
    words = {next(word for least, word in steps.items() if one >= least) if one else "Not done" for one in figures}
    return words.pop() if len(words) == 1 else "Awaiting verification"


def latest_of(plan, day):
    """Each newest report, at the supervisor's figure if it has one."""
    total = 0
    for row in baseline_on(plan, day).activities.all():
        entry, verdict = counting(row.activity.entries.all(), min(day, plan.stopped_on or day), verified=False)
        if entry:
            total += Fraction(row.weight) * Fraction((verdict or entry).percent) / 100
    return total


def second_figure(plan, day, words):
    """The latest figure, if it must follow the verified one in a row that says ``words``."""
    verified = progress_of(plan, day)[3]
    latest = latest_of(plan, day)
    if words in (*RATINGS.values(), "In progress") or not newest_date(plan, day, verified=True):
        return None
    if words == closing_words(verified):
        return latest if abs(latest - verified) >= 5 else None
    return latest if rounded_percent(latest) != rounded_percent(verified) else None
