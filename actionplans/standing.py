"""Status labels for plans of closed years, such as “Almost complete”."""

import datetime as dt
from collections.abc import Iterable

from django.contrib.auth.models import AnonymousUser

from actionplans.arithmetic import PlanFigures
from actionplans.figures import progress_of_years
from actionplans.headline import LOOKS
from actionplans.models import ActionPlan


def word_of(plan: ActionPlan, figures: PlanFigures, day: dt.date) -> str:
    """The label of a plan that was closed as of ``day``; otherwise ''."""
    is_closed = plan.year.was_closed and day >= plan.year.end
    return str(LOOKS[figures.display_status].label) if is_closed else ""


def closed_words(plans: Iterable[ActionPlan]) -> dict[int, str]:
    """The words for the plans of closed years, by id. Three queries, none without a closed one."""
    closed = [plan for plan in plans if plan.year.was_closed]
    years = {plan.year_id: plan.year for plan in closed}
    found = progress_of_years(list(years.values()), user=AnonymousUser()) if years else []
    figures = {row.plan.pk: row.figures for year in found for row in year.plans if row.figures}
    return {plan.pk: word_of(plan, figures[plan.pk], plan.year.end) for plan in closed if plan.pk in figures}
