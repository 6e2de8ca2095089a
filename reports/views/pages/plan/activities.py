"""The activities of a plan: each with its newest report on the plan's page, and with all of them in its history."""

from collections import defaultdict
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.domain.progress.facts import ActivityFacts, PlanFigures
from actionplans.domain.progress.headline import activity_headline
from actionplans.domain.progress.phrases import shown_day
from reports.domain.reading.plan_reading import PlanRows
from reports.domain.reading.plan_summary import PlanSummary
from reports.domain.wording.words import Words, sentence
from reports.views.pages.plan.evidence import evidence_row
from reports.views.pages.plan.records import readable

Block = dict[str, Any]


def heading(activity: Any, words: Words) -> Block:
    return {
        "anchor": f"activity-{activity.number}",
        "number": words.digits(activity.number),
        "name": words.name(activity.title, activity.title_en),
    }


def activity_rows(rows: PlanSummary, figures: PlanFigures, words: Words) -> list[Block]:
    found = []
    for row in figures.activities:
        report = rows.reports.get(row.facts.activity)
        count = rows.counts.get(row.facts.activity)
        line = {
            "headline": activity_headline(row),
            "due": words.day(row.facts.finish),
            "count": count and report_count(words, count.total, count.waiting if row.verified_entry else 0),
            "report": report and newest_report(report, rows, words),
        }
        found.append(heading(row.facts, words) | line)
    return found


def newest_report(report: Any, rows: PlanSummary, words: Words) -> Block:
    files = rows.evidence[report.pk]
    open_files = {row.pk for row in files if not rows.withheld.file_notice(row.file_id)}
    return {
        "day": shown_day(report.as_of),
        "iso": report.as_of.isoformat(),
        "narrative": words.persian(readable(report.narrative, report.withheld)),
        "withheld": report.withheld,
        "files": [evidence_row(row, open_files, rows.withheld, words) for row in files],
    }


def report_count(words: Words, total: int, waiting: int = 0) -> str:
    reports = ngettext("%(count)s report", "%(count)s reports", total) % {"count": words.figure(total)}
    text = _("%(reports)s, %(count)s awaiting verification")
    return text % {"reports": reports, "count": words.figure(waiting)} if waiting else reports


def activity_histories(rows: PlanRows, entries: list[Block], words: Words) -> list[Block]:
    """The activities in force with their reports, newest first; then any others that have reports."""
    figures = rows.progress.figures
    found: dict[Any, Block] = {
        row.activity: heading(row, words) | {"schedule": schedule(row, words)}
        for row in (figures.baseline.activities if figures else ())
    }
    reports = defaultdict(list)
    for row, entry in zip(rows.entries, entries, strict=True):
        reports[row.activity_id].append(entry)
        if row.activity_id not in found:
            found[row.activity_id] = heading(row.activity, words) | {"schedule": _("Not in this version of the plan")}
    for key, history in found.items():
        history["reports"] = reports[key]
        history["has_files"] = any(report["evidence"] for report in reports[key])
        history["count"] = report_count(words, rows.counts[key]) if key in rows.counts else ""
    return list(found.values())


def schedule(facts: ActivityFacts, words: Words) -> str:
    first, last = words.day(facts.start), words.day(facts.finish)
    dates = _("from %(first)s to %(last)s") % {"first": first, "last": last}
    if facts.is_milestone:
        dates = _("milestone, %(day)s") % {"day": last}
    return str(sentence(_("weight %(weight)s · %(dates)s") % {"weight": words.figure(facts.weight), "dates": dates}))
