"""Approved indicators whose direction may be wrong: up to release 0.8.0, it defaulted to “higher is better”."""

from collections.abc import Iterator

from django.db.models import F, Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.domain.editing.workspace import find_open_meetings, get_last_amendment_day
from actionplans.hooks.data_checks import EDIT, plan_finding
from actionplans.models import ActionPlan, Indicator
from council.models import ProgramYear
from filing.data_checks import DataCheck, Finding, register
from persian.jalali import today
from persian.numbers import number


def doubtful_directions() -> Iterator[Finding]:
    rising = Indicator.objects.current().filter(direction=Indicator.Direction.UP, plan__approved_by__isnull=False)
    rows = rising.filter(Q(target__lt=F("baseline_value")) | Q(target=0, baseline_value=0))
    for row in rows.select_related("plan__year", "plan__approved_by"):
        problem = _(
            "“%(indicator)s” is set to “higher is better”, but starts at %(start)s with a target of %(target)s."
        )
        facts = {"indicator": row, "start": number(row.baseline_value), "target": number(row.target)}
        if is_amendable(row.plan):
            advice = _("If lower is better, edit the plan to change the direction.")
        else:
            advice = _("The plan can no longer be amended. Check the direction in next year’s copy.")
        yield plan_finding(row.pk, row.plan, f"{problem % facts} {advice}")


def is_amendable(plan: ActionPlan) -> bool:
    """Whether a council decision or the correction of a paper entry can still change the plan."""
    if plan.year.state == ProgramYear.State.CLOSED or not plan.is_in_progress:
        return False
    can_meet = today() <= get_last_amendment_day(plan) or find_open_meetings(plan).exists()
    return bool(plan.approved_by and plan.approved_by.paper) or can_meet


def register_checks() -> None:
    title = gettext_lazy("Indicators that may have the wrong direction")
    register(DataCheck("plans.doubtful_directions", title, EDIT, doubtful_directions))
