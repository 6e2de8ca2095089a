"""The activities of a plan: when each runs, how far it is and what it adds to the plan, its reports, what is late."""

import datetime as dt
from collections import defaultdict
from collections.abc import Hashable
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _

from actionplans.arithmetic import ActivityFacts, ActivityFigures, PlanFigures
from actionplans.facts import DisplayStatus, Unrated
from actionplans.models import ProgressEntry
from reports.pages import charts, sums
from reports.pages.records import state_of
from reports.pages.status import status_word
from reports.pages.words import Words, product, sentence
from reports.plan_reading import PlanRows
from reports.reading import LATE

Block = dict[str, Any]
FIRST = 3  # late activities that are named with their reasons


def activities(rows: PlanRows, figures: PlanFigures, entries: list[Block], words: Words) -> Block:
    """Each activity of the baseline in force with its reports, and the sum that they make.

    ``entries``: the reports as ``records`` writes them. ``dropped``: those on activities that the baseline has no more.
    """
    told = by_activity(rows, entries)
    axis = charts.Axis(rows.plan.year, words)
    parts = [activity(axis, row, told.pop(row.facts.activity, []), rows.day, words) for row in figures.activities]
    made = sums.sum_table(parts, {kind: getattr(figures, kind) for kind in sums.KINDS}, words)
    for row in made["rows"]:
        row.update(activity_words(row, final=figures.is_final))
    return made | {"dropped": [entry for reports in told.values() for entry in reports]}


def activity_words(row: Block, *, final: bool) -> Block:
    """What the template says of an activity once its share is known; ``lines`` are the rows of its table."""
    names = {"planned": _("Planned"), "reported": _("Reported"), "verified": _("Verified")}
    return {
        "word": status_word(row["status"], final=final) if row["status"] else "",
        "points": _("%(share)s of %(weight)s") % {"share": row["earned"], "weight": row["weight"]},
        "caption": " · ".join(filter(None, [_("weight %(weight)s · %(dates)s") % row, row["compared"]])),
        "lines": [(name, row["percents"][kind], row["entries"].get(kind), row[kind]) for kind, name in names.items()],
    }


def by_activity(rows: PlanRows, entries: list[Block]) -> dict[Any, list[Block]]:
    """The reports by the activity that they are about, the newest first."""
    found = defaultdict(list)
    for row, entry in zip(rows.entries, entries, strict=True):
        found[row.activity_id].append(entry)
    return found


def activity(axis: charts.Axis, row: ActivityFigures, reports: list[Block], day: dt.date, words: Words) -> Block:
    """One activity as a part of the plan's sum; ``percents`` is how far it is itself."""
    facts = row.facts
    drawn, dates = charts.activity_bars(axis, row, day), running(facts, words)
    label = _("%(dates)s; nothing verified yet") if row.verified is None else _("%(dates)s; %(verified)s%% verified")
    compared = ""
    if row.verified is not None and row.expected != row.planned:
        compared = _("Planned by %(day)s: %(share)s") % {
            "day": words.short_day(row.compared_on),
            "share": words.share(row.expected),
        }
    counting = {"reported": row.reported_entry, "verified": row.verified_entry}
    return drawn | {
        "anchor": f"activity-{facts.number}",
        "number": words.digits(facts.number),
        "name": words.name(facts.title, facts.title_en),
        "dates": dates,
        "label": label % {"dates": sentence(dates), "verified": words.percent(row.verified)},
        "compared": compared,
        "status": late_status(row),
        "is_over": is_over(row, day),
        "reports": reports,
        "percents": {kind: words.percent(getattr(row, kind)) for kind in sums.KINDS},
        "percent": words.share(row.verified),
        "entries": {kind: f"#entry-{entry.id}" for kind, entry in counting.items() if entry},
        "weight": facts.weight,
        "planned": row.planned,
        "reported": row.reported,
        "verified": row.verified,
    }


def running(facts: ActivityFacts, words: Words) -> str:
    first, last = words.short_day(facts.start), words.short_day(facts.finish)
    if facts.is_milestone:
        return _("milestone, %(day)s") % {"day": last}
    return _("from %(first)s to %(last)s") % {"first": first, "last": last}


def is_over(row: ActivityFigures, day: dt.date) -> bool:
    return row.facts.finish < day and row.missed_deadline


def late_status(row: ActivityFigures) -> DisplayStatus | None:
    """The status of an activity that is late, or that lacks a verified report on work that was expected."""
    is_missing = isinstance(row.display_status, Unrated) and row.expected
    return row.display_status if is_missing or row.display_status in LATE else None


def late(rows: PlanRows, figures: PlanFigures, words: Words) -> Block | None:
    """The late activities that hold the plan up most, each with the newest reason that was reported; how many more."""
    found = [row for row in figures.activities if late_status(row)]
    found.sort(key=lost, reverse=True)
    if not found or figures.display_status == Unrated.UNVERIFIED:
        return None
    return {"rows": [late_activity(row, rows, words) for row in found[:FIRST]], "more": len(found[FIRST:])}


def lost(row: ActivityFigures) -> Fraction:
    """How many points of the plan an activity holds back."""
    return product(row.facts.weight, row.expected) - product(row.facts.weight, row.verified or 0)


def late_activity(row: ActivityFigures, rows: PlanRows, words: Words) -> Block:
    told = reason(row.facts.activity, rows)
    return {
        "anchor": f"activity-{row.facts.number}",
        "number": words.digits(row.facts.number),
        "name": words.name(row.facts.title, row.facts.title_en),
        "status": late_status(row),
        "since": words.short_day(row.facts.finish) if is_over(row, rows.day) else "",
        "obstacle": words.text(told.obstacle, told.obstacle_en) if told else "",
        "remedy": words.text(told.corrective_action, told.corrective_action_en) if told else "",
        "entry": f"#entry-{told.pk}" if told else "",
        "told_on": words.short_day(told.as_of) if told else "",
    }


def reason(activity: Hashable, rows: PlanRows) -> ProgressEntry | None:
    """The newest report that counts on the day of the page and names an obstacle or a remedy."""
    for entry in rows.entries:
        is_telling = entry.activity_id == activity and (entry.obstacle or entry.corrective_action)
        if (
            is_telling
            and entry.as_of <= rows.day
            and state_of(rows.verdicts.get(("entry", entry.pk), [])) != "returned"
        ):
            return entry
    return None
