"""Plans on the pages of other records, with the headline that the year's page gives them."""

from collections.abc import Sequence
from typing import Any

from django import template

from accounts.domain.current_user import AnyUser
from actionplans.domain.progress.figures import progress_of_years
from actionplans.models import ActionPlan
from reports.domain.wording.addresses import Addresses
from reports.domain.wording.words import Words
from reports.views.pages.plan.plan_list import columns, plan_row, share_caveat

register = template.Library()
register.filter(columns)


@register.filter
def plan_rows(plans: Sequence[ActionPlan], user: AnyUser) -> list[dict[str, Any]]:
    """Rows for ``reports/plan_lines.html``, in the given order. The user must be allowed to see the plans.

    The number of queries depends on neither the number of plans nor of years.
    """
    years = list(dict.fromkeys(plan.year for plan in plans))
    words = Words()
    progress = {row.plan.pk: row for year in progress_of_years(years, user=user) for row in year.plans}
    addresses = {year: Addresses(year, None) for year in years}
    rows = [plan_row(progress[plan.pk], addresses[plan.year], words) | {"plan": plan} for plan in plans]
    return share_caveat(rows)
