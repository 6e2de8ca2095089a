"""Status labels for plans of closed years, such as “closed at 93%”."""

import datetime as dt
from collections.abc import Iterable
from fractions import Fraction

from django.contrib.auth.models import AnonymousUser
from django.utils.translation import gettext as _

from actionplans.arithmetic import PlanFigures
from actionplans.figures import progress_of_years
from actionplans.models import ActionPlan
from persian.numbers import percent


def word_of(plan: ActionPlan, figures: PlanFigures, day: dt.date) -> str:
    """The label of a plan that was closed as of ``day``; otherwise ''."""
    is_closed = plan.state == ActionPlan.State.CLOSED and day >= plan.year.end
    return closed_at(figures.verified if figures.has_verification else None) if is_closed else ""


def closed_at(verified: Fraction | int | None) -> str:
    """``verified``: percent on the year's last day, None without a verified report."""
    return _("Not verified") if verified is None else _("closed at %(percent)s%%") % {"percent": percent(verified)}


def closed_words(plans: Iterable[ActionPlan]) -> dict[int, str]:
    """The words for those of the plans that are closed, by id. Three queries, none without a closed one."""
    closed = [plan for plan in plans if plan.state == ActionPlan.State.CLOSED]
    years = {plan.year_id: plan.year for plan in closed}
    found = progress_of_years(list(years.values()), user=AnonymousUser()) if years else []
    figures = {row.plan.pk: row.figures for year in found for row in year.plans if row.figures}
    verified = {pk: one.verified for pk, one in figures.items() if one.has_verification}
    return {plan.pk: closed_at(verified.get(plan.pk)) for plan in closed}
