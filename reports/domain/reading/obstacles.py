"""Reads why plans are late: the current obstacles of their late activities."""

import datetime as dt
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from django.db.models import JSONField, OuterRef, QuerySet, Subquery
from django.db.models.functions import JSONObject

from actionplans.domain.progress.delay_causes import Cause, points_short, rank_causes
from actionplans.domain.progress.figures import PlanProgress
from actionplans.models import Activity, ProgressEntry
from core.db.subqueries import annotations_compiled_daily
from filing.withholding import Withheld

Report = dict[str, Any]
FIELDS = ("pk", "activity", "as_of", "obstacle", "obstacle_en", "corrective_action", "corrective_action_en")


def public_obstacles(
    plans: Sequence[PlanProgress], day: dt.date, withheld: Withheld | None = None
) -> dict[int, list[Report]]:
    """``read_obstacles`` with a notice in place of what is withheld."""
    found = read_obstacles(plans, day)
    (withheld or Withheld()).mask_values(ProgressEntry, chain(*found.values()))
    return found


def read_obstacles(plans: Sequence[PlanProgress], day: dt.date) -> dict[int, list[Report]]:
    """By the id of each plan that has any, the largest shortfall first. One query, and none without a plan."""
    if not plans:
        return {}
    newest = newest_obstacles([row.plan.pk for row in plans], day)
    ranked = {row.plan.pk: rank_causes(list_causes(row, newest)) for row in plans}
    return {plan: reports for plan, reports in ranked.items() if reports}


def list_causes(progress: PlanProgress, newest: dict[Any, Report]) -> Iterator[Cause]:
    """Each report gets its activity's titles, as the baseline in force has them."""
    for row in progress.figures.activities if progress.figures else ():
        facts = row.facts
        if report := newest.get(facts.activity):
            expected = row.measured.expected
            points = points_short(weight=facts.weight, expected=expected, verified=row.verified, latest=row.latest)
            yield Cause(points, report["as_of"], report | {"title": facts.title, "title_en": facts.title_en})


def newest_obstacles(plans: list[int], day: dt.date) -> dict[int, Report]:
    """By activity, its newest counting report that names an obstacle or a corrective action."""
    activities = Activity.objects.filter(plan__in=plans).order_by()
    rows = activities.values_list(obstacle_columns(day)["report"], flat=True)
    return {row["activity"]: row | {"as_of": dt.date.fromisoformat(row["as_of"])} for row in rows if row}


@annotations_compiled_daily
def obstacle_columns(day: dt.date) -> QuerySet[Any]:
    """An activity's ``report``. An index ends there."""
    telling = (
        ProgressEntry.objects.counting()
        .not_replaced()
        .filter(activity=OuterRef("pk"), as_of__lte=day)
        .exclude(obstacle="", corrective_action="")
        .order_by("-as_of", "-pk")
        .values(row=JSONObject(**{name: name for name in FIELDS}))
    )
    return Activity.objects.annotate(report=Subquery(telling[:1], output_field=JSONField()))
