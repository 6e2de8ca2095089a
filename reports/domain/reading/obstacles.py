"""Reads why plans are late: the current obstacles of their late activities."""

import datetime as dt
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from actionplans.domain.progress.delay_causes import Cause, points_short, rank_causes
from actionplans.domain.progress.figures import PlanProgress
from actionplans.domain.progress.obstacles import Report, join_reasons, read_standing
from actionplans.models import Activity, ProgressEntry
from filing.withholding import Withheld


def public_obstacles(
    plans: Sequence[PlanProgress], day: dt.date, withheld: Withheld | None = None
) -> dict[int, list[Report]]:
    """``read_obstacles`` with a notice in place of what is withheld."""
    found = read_obstacles(plans, day)
    withheld = withheld or Withheld()
    for report in withheld.mask_values(ProgressEntry, chain(*found.values())):
        if action := report["action_report"]:  # it may be another report, which is withheld on its own
            withheld.mask_values(ProgressEntry, [action])
            report["corrective_action"] = action["corrective_action"]
            report["corrective_action_en"] = action["corrective_action_en"]
    return found


def read_obstacles(plans: Sequence[PlanProgress], day: dt.date) -> dict[int, list[Report]]:
    """By the id of each plan that has any, the largest shortfall first. One query, and none without a plan."""
    if not plans:
        return {}
    standing = read_standing(Activity.objects.filter(plan__in=[row.plan.pk for row in plans]), day)
    ranked = {row.plan.pk: rank_causes(list_causes(row, standing)) for row in plans}
    return {plan: reports for plan, reports in ranked.items() if reports}


def list_causes(progress: PlanProgress, standing: dict[Any, dict[str, Report]]) -> Iterator[Cause]:
    """Each report gets its activity's titles, as the baseline in force has them, and the day of its newest report."""
    for row in progress.figures.activities if progress.figures else ():
        facts = row.facts
        if reasons := standing.get(facts.activity):
            report = join_reasons(reasons)
            expected = row.measured.expected
            points = points_short(weight=facts.weight, expected=expected, verified=row.verified, latest=row.latest)
            newest_on = row.reported_entry.as_of if row.reported_entry else report["as_of"]
            about = {"title": facts.title, "title_en": facts.title_en, "newest_on": newest_on}
            yield Cause(points, report["as_of"], report | about)


def find_earlier_day(report: Report, name: str) -> dt.date | None:
    """Return the day of the obstacle or the corrective action, if the activity has a newer report without it."""
    source = report if name == "obstacle" else report["action_report"]
    is_older = report[name] and source["as_of"] < report["newest_on"]
    return source["as_of"] if is_older else None
