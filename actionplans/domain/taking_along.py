"""A year's plans in their latest form, for copying to another year."""

from django.db.models import Prefetch, QuerySet

from actionplans.models import ActionPlan, Activity, Indicator
from council.models import ProgramYear


def plans_of(year: ProgramYear | None) -> QuerySet[ActionPlan]:
    """The plans with their parts, except activities that a later baseline dropped. Seven queries."""
    activities = Activity.objects.filter(plan__approved_by=None) | Activity.objects.in_newest_baseline()
    plans = ActionPlan.objects.filter(year=year).select_related("lead").order_by("number")
    return plans.prefetch_related(
        "partners",
        "sections",
        Prefetch("activities", activities.order_by("number")),
        Prefetch("indicators", Indicator.objects.current()),
        "fundings__institution",
    )
