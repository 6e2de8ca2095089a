"""Status labels for plans of closed years, such as “Almost complete”."""

import datetime as dt

from actionplans.domain.progress.arithmetic import PlanFigures
from actionplans.domain.progress.looks import LOOKS
from actionplans.models import ActionPlan


def word_of(plan: ActionPlan, figures: PlanFigures, day: dt.date) -> str:
    """The label of a plan that was closed as of ``day``; otherwise ''."""
    is_closed = plan.year.was_closed and day >= plan.year.end
    return str(LOOKS[figures.display_status].label) if is_closed else ""
