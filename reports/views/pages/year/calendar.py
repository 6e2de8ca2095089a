"""The calendar of a year: each plan's activities on the months, one lane each."""

import datetime as dt
from collections.abc import Sequence
from typing import Any

from django.utils.translation import gettext as _

from actionplans.domain.progress.facts import ActivityFigures, PlanFigures, Status
from actionplans.domain.progress.figures import PlanProgress
from actionplans.domain.progress.headline import Headline, activity_headline
from actionplans.domain.progress.phrases import Percent
from reports.domain.reading.reading import YearRows
from reports.domain.wording.charts import DIAMOND, Axis, gantt_months
from reports.domain.wording.words import Words, geometry

Block = dict[str, Any]
Card = tuple[PlanProgress, Block]  # a plan's progress, and its row of ``plan_cards``

# Heights of a lane, in pixels.
OWN_LANE = 16
SHARED_LANE = 8
CROWDED_LANE = 5
MOST_UNCROWDED = 8  # activities


def calendar(cards: Sequence[Card], rows: YearRows, words: Words) -> Block | None:
    """The context of ``reports/year_calendar.html``. ``kinds`` and ``states`` tell the legend what is drawn."""
    if not cards:
        return None
    axis = Axis(rows.year, words)
    plans = [card | (plan_lanes(row, row.figures, axis, words) if row.figures else {}) for row, card in cards]
    bars = [bar for plan in plans for activity in plan.get("activities", ()) for bar in activity["drawing"]["bars"]]
    kinds = {bar["kind"] for bar in bars}
    return {
        "now": geometry(axis.end_of(rows.day)),
        "day": words.short_day(rows.day),
        "months": gantt_months(rows.day, words),
        "rows": plans,
        "kinds": kinds,
        "has_dates": bool(kinds - {"undated"}),
        "states": {layer.get("state") for bar in bars for layer in bar.get("layers", [bar])},
        "has_stop": any(plan.get("stop") for plan in plans),
    }


def plan_lanes(row: PlanProgress, figures: PlanFigures, axis: Axis, words: Words) -> Block:
    """A plan's activities: all in one drawing, and each in one of its own."""
    stopped_on = row.facts.stopped_on if figures.status == Status.STOPPED else None
    activities = []
    bars = []
    for activity in figures.activities:
        headline = activity_headline(activity)
        if activity.facts.is_milestone:
            bar = diamond(activity, headline, axis, is_overdue=is_overdue(activity, row.day, stopped_on))
        else:
            bar = span(activity, headline, axis)
        bars.append(bar)
        activities.append(
            {
                "name": words.name(activity.facts.title, activity.facts.title_en),
                "days": days(activity, words),
                "headline": headline,
                "drawing": drawing([bar], OWN_LANE),
            }
        )
    return {
        "drawing": drawing(bars, CROWDED_LANE if len(bars) > MOST_UNCROWDED else SHARED_LANE),
        "activities": activities,
        "is_undated": all(bar["kind"] == "undated" for bar in bars),
        "stop": geometry(axis.end_of(stopped_on)) if stopped_on else "",
    }


def drawing(bars: Sequence[Block], lane: int) -> Block:
    """The bars below each other, with a gap of two pixels."""
    placed = [bar | {"y": at * lane + 1, "middle": at * lane + lane // 2} for at, bar in enumerate(bars)]
    return {"bars": placed, "height": len(bars) * lane, "bar_height": lane - 2}


def unverified(headline: Headline) -> Percent | int:
    """The figure that the activity's text gives as reported, or 0."""
    return headline.reported or headline.latest or 0


def span(activity: ActivityFigures, headline: Headline, axis: Axis) -> Block:
    """Undated work has no fill: beside the line of the day, a fill would say that it is late or early."""

    def part(percent: Percent | int) -> Block:
        x, width = axis.span(activity.facts.start, activity.facts.finish, percent / 100)
        return {"x": geometry(x), "width": geometry(width)}

    if not activity.has_schedule:
        return {"kind": "undated", "whole": part(100)}
    done = headline.done or 0
    reported = unverified(headline)
    fills = {"g-span": 100, "g-reported": reported if reported > done else 0, "g-ver": done}
    return {"kind": "span", "layers": [part(share) | {"state": state} for state, share in fills.items() if share]}


def diamond(activity: ActivityFigures, headline: Headline, axis: Axis, *, is_overdue: bool) -> Block:
    if headline.done == 100:
        state = "g-ver"
    elif unverified(headline) == 100:
        state = "g-reported"
    else:
        state = "g-overdue" if is_overdue else "g-open"
    place = min(max(axis.end_of(activity.facts.finish), DIAMOND), 100 - DIAMOND)
    return {"kind": "milestone", "x": geometry(place), "state": state}


def is_overdue(activity: ActivityFigures, day: dt.date, stopped_on: dt.date | None) -> bool:
    """Nothing falls due once its plan has stopped."""
    finish = activity.facts.finish
    was_due = finish < stopped_on if stopped_on else finish <= day
    return was_due and activity.missed_deadline


def days(activity: ActivityFigures, words: Words) -> str:
    first = words.short_day(activity.facts.start)
    last = words.short_day(activity.facts.finish)
    if activity.facts.is_milestone:
        return str(last)
    if not activity.has_schedule:
        return _("By the end of the year")
    return _("%(first)s to %(last)s") % {"first": first, "last": last}
