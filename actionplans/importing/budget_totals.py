"""Reconcile a budget in funders' shares with the file's totals."""

from collections import Counter

from django.utils.translation import gettext as _

from actionplans.importing.budgets import count_once, drop_indicator_repeats, locate, sum_pledged
from actionplans.importing.plans import ReadPlan
from actionplans.models import Funding
from council.importing.institutions import ADD_INSTITUTION, Institutions
from persian.direction import isolate
from persian.numbers import rial
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.reading.columns import question_key

REST = question_key("rest")
SKIP_REST = "-"
SHARES = "shares"
SKIP_BUDGET = "skip"


def settle_rests(plans: list[ReadPlan], institutions: Institutions, checked: Checked, answers: Answers) -> None:
    """One answer says who pays what the plans' totals have beyond their shares."""
    rests = [(plan, rest) for plan in plans if (rest := compare_totals(plan))]
    answer = answers.values.get(REST, "")
    payer = institutions.get(answer, checked) if rests else None
    if rests and payer is None and answer != SKIP_REST:
        title = _("Some totals are greater than their shares. Who pays the rest?")
        choices = (*institutions.choices, (SKIP_REST, _("no one yet: skip the amounts")))
        hint = "\n".join(f"{isolate(plan.title)}: {rial(rest)}" for plan, rest in rests)
        checked.ask(Missing(REST, title, choices, hint, addable=ADD_INSTITUTION))
    for plan, rest in rests:
        if payer:
            plan.fundings.append((plan.line, Funding(institution=payer, pledged=rest, kind=Funding.Kind.CASH)))
        else:
            plan.line.skip(_("The total exceeds its shares by %(amount)s, which is skipped.") % {"amount": rial(rest)})


def compare_totals(plan: ReadPlan) -> int:
    """Return what the plan's total has beyond its shares, and ask about one that is lower."""
    if not plan.totals:
        return 0
    total = find_total(plan)
    parts = [*dict(plan.fundings).values(), *count_once(plan, dict(plan.skipped_fundings)).values()]
    shares = sum_pledged(parts)
    is_rounding = abs(total - shares) <= len(parts)  # a rial for each share
    if is_rounding:
        return 0
    if total < shares:
        confirm_shares(plan, total=total, shares=shares)
    return max(total - shares, 0)


def confirm_shares(plan: ReadPlan, *, total: int, shares: int) -> None:
    title = _("The total of “%(plan)s” is %(total)s, but its shares add up to %(sum)s. Are the shares right?")
    answer = plan.line.decide(
        "low_total",
        title % {"plan": plan.title[:200], "total": rial(total), "sum": rial(shares)},
        {SHARES: _("yes, import the shares"), SKIP_BUDGET: _("no, skip this plan’s budget")},
        for_all=_("For all plans whose shares exceed their total"),
    )
    if answer == SKIP_BUDGET:
        plan.line.skip(_("The plan’s budget is skipped, as you chose."))
        plan.fundings = []


def find_total(plan: ReadPlan) -> int:
    """The plan's own rows and its activities may each state the total, on each kind of sheet. The greatest counts.

    So does the greater of a summary row's amount and the sum of its steps.
    """
    stated = {line: Funding(pledged=amount) for line, amount in plan.totals.items()}
    unrepeated = drop_indicator_repeats(plan, stated)
    with_shares = {locate(line) for line, _funding in plan.fundings}
    branches: dict[Line, int] = {}
    for row in reversed([money.row for money in plan.money]):
        is_counted = row.line in unrepeated or locate(row.line) in with_shares
        own = plan.totals.get(row.line, 0) if is_counted else 0
        branches[row.line] = max(own, sum(branches.pop(step, 0) for step in row.steps))
    totals: Counter[tuple[str, bool]] = Counter()
    for row in (money.row for money in plan.money):
        is_own_row = row.is_plan and not row.steps
        totals[row.line.sheet.kind, is_own_row] += branches.get(row.line, 0)
    return max(totals.values(), default=0)
