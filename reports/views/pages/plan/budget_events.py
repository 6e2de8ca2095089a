"""What the council changed in a plan's budget after approving the plan."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from actionplans.domain.budget.reductions import amount_on, reductions_of
from core.governance import gettext as _
from persian.numbers import rial
from reports.domain.reading.plan_reading import PlanRows


def budget_changes(rows: PlanRows) -> Iterator[tuple[Any, str]]:
    """Each later decision on the budget up to the page's day, with a sentence on the plan's total before and after."""
    fundings = [line.funding for line in rows.money[0]]
    reductions = reductions_of(fundings)
    changes: dict[Any, int] = defaultdict(int)
    for funding in fundings:
        cuts = reductions.get(funding.pk, ())
        changes[funding.decision] += amount_on(funding.approved, cuts, dt.date.min)
        for cut in cuts:
            changes[cut.decision] += cut.after - cut.before
    # A corrected paper entry counts as the approval itself.
    approvals = {rows.plan.approved_by, *(correction.decision for correction in rows.paper_corrections)}
    total = sum(changes.pop(decision, 0) for decision in approvals)
    for decision in sorted(changes, key=lambda one: (one.adopted_on, one.number)):
        if decision.adopted_on > rows.money_day:
            break
        yield decision, describe_change(total, total + changes[decision])
        total += changes[decision]


def describe_change(old: int, new: int) -> str:
    if not old:
        return _("The council approved a budget of %(new)s.") % {"new": rial(new)}
    if old == new:
        return _("The council moved money between budget lines. The total is still %(new)s.") % {"new": rial(new)}
    return _("The council changed the budget from %(old)s to %(new)s.") % {"old": rial(old), "new": rial(new)}
