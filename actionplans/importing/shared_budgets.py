"""Reconcile a budget in funders' shares with the file's totals, and with the draft that it replaces."""

from collections import Counter

from django.db.models import Count
from django.utils.translation import gettext as _

from actionplans.importing.budgets import KEEPS_OTHER_LINES, count_once, drop_indicator_repeats, locate
from actionplans.importing.plans import ReadPlan
from actionplans.models import ActionPlan, Funding
from actionplans.services.drafts import pledge_key
from council.importing.institutions import ADD_INSTITUTION, Institutions
from persian.direction import isolate
from persian.numbers import rial
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.reading.columns import question_key

REST = question_key("rest")
SKIP_REST = "-"
KEEP = "keep"
REMOVE = "remove"


def settle_rests(plans: list[ReadPlan], institutions: Institutions, checked: Checked, answers: Answers) -> None:
    """One answer says who pays what the plans' totals have beyond their shares."""
    rests = [(plan, rest) for plan in plans if (rest := compare_totals(plan))]
    answer = answers.values.get(REST, "")
    payer = institutions.by_key.get(answer)
    if rests and payer is None and answer != SKIP_REST:
        title = _("Some totals are greater than their shares. Who pays the rest?")
        choices = (*institutions.choices, (SKIP_REST, _("no one yet: skip the amounts")))
        hint = "\n".join(f"{isolate(plan.title)}: {rial(rest)}" for plan, rest in rests)
        checked.ask(Missing(REST, title, choices, hint, add_link=ADD_INSTITUTION))
    for plan, rest in rests:
        if payer:
            plan.fundings.append((plan.line, Funding(institution=payer, pledged=rest, kind=Funding.Kind.CASH)))
        else:
            plan.line.skip(_("The total exceeds its shares by %(amount)s, which is skipped.") % {"amount": rial(rest)})


def compare_totals(plan: ReadPlan) -> int:
    """Return what the plan's total has beyond its shares, and warn of one that is lower."""
    if not plan.totals:
        return 0
    total = find_total(plan)
    parts = [*dict(plan.fundings).values(), *count_once(plan, dict(plan.skipped_fundings)).values()]
    shares = sum(funding.pledged for funding in parts)
    is_rounding = abs(total - shares) <= len(parts)  # a rial for each share
    if is_rounding:
        return 0
    if total < shares:
        text = _("The plan’s total is %(total)s, but its shares add up to %(sum)s. Only the shares are imported.")
        plan.line.warn(text % {"total": rial(total), "sum": rial(shares)})
    return max(total - shares, 0)


def find_total(plan: ReadPlan) -> int:
    """The plan's own rows and its activities may each state the total, on each kind of sheet. The greatest counts.

    So does the greater of a summary row's amount and the sum of its steps.
    """
    unrepeated = drop_indicator_repeats({line: Funding(pledged=amount) for line, amount in plan.totals.items()})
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


def settle_stored_lines(plan: ReadPlan) -> None:
    """Shares replace the draft's lines of the same funder, kind and purpose. The user decides about the others."""
    if plan.there is None or not plan.has_shares or not plan.fundings:
        return
    new = [funding for _line, funding in plan.fundings]
    keys = set(map(pledge_key, new))
    paid = []
    others = []
    for funding, has_payments in find_unreplaced_lines(plan.there, new):
        if has_payments:  # even a reversed payment is a record, which undoing the import could not restore
            paid.append(funding)
            plan.line.warn(_("“%(row)s” has payments, so it stays in the draft.") % {"row": describe_line(funding)})
        elif pledge_key(funding) in keys:  # the file has fewer lines for this funder
            plan.dropped_fundings.append(funding)
        else:
            others.append(funding)
    if others:
        decide_other_lines(plan, others, total=sum(funding.pledged for funding in (*new, *paid)))


def find_unreplaced_lines(draft: ActionPlan, new: list[Funding]) -> list[tuple[Funding, bool]]:
    """Return the undecided lines that no new one takes the place of, and whether each has payments."""
    unused = Counter(map(pledge_key, new))
    stored = draft.fundings.filter(decision=None).annotate(payment_count=Count("payments"))
    unreplaced = []
    # Those with payments are replaced first, because they cannot be removed.
    for funding in sorted(stored, key=lambda funding: (not funding.payment_count, funding.pk)):
        if unused[pledge_key(funding)]:
            unused[pledge_key(funding)] -= 1
        else:
            unreplaced.append((funding, bool(funding.payment_count)))
    return unreplaced


def decide_other_lines(plan: ReadPlan, others: list[Funding], *, total: int) -> None:
    """``total``: the plan's budget without them."""
    totals = {"kept": rial(total + sum(funding.pledged for funding in others)), "removed": rial(total)}
    comparison = _("The budget is %(kept)s with them, and %(removed)s without them.") % totals
    answer = plan.line.decide(
        "budget_lines",
        _("The draft “%(plan)s” has budget lines that are not in the file.") % {"plan": plan.title},
        {KEEP: _("keep them"), REMOVE: _("remove them")},
        "\n".join([*map(describe_line, others), comparison]),
        for_all=_("For all drafts with budget lines that are not in the file"),
    )
    if answer == KEEP:
        plan.line.warn(KEEPS_OTHER_LINES)
    elif answer == REMOVE:
        plan.dropped_fundings += others
        for funding in others:
            text = _("“%(row)s” is not in the file and will be removed from the draft.")
            plan.line.warn(text % {"row": describe_line(funding)})


def describe_line(funding: Funding) -> str:
    return _(", ").join(filter(None, [isolate(funding.institution), rial(funding.pledged), isolate(funding.subject)]))
