"""The title by which lists name a plan."""

from actionplans.models import ActionPlan
from persian.digits import localised
from persian.pairs import in_language


def listed_title(plan: ActionPlan) -> str:
    """The short title if there is one, as in the public's lists."""
    return in_language(plan.short_title or plan.title, plan.short_title_en or plan.title_en)


def numbered_title(plan: ActionPlan) -> str:
    return f"{localised(plan.number)}. {listed_title(plan)}"
