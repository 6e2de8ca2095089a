"""Reconcile a file's budget with the lines of the draft that it replaces."""

from collections import Counter

from django.db.models import Count
from django.utils.translation import gettext as _

from actionplans.importing.budgets import restates, sum_pledged
from actionplans.importing.plans import ReadPlan
from actionplans.models import ActionPlan, Funding
from actionplans.services.drafts import pledge_key
from persian.direction import isolate
from persian.numbers import rial

KEEP = "keep"
REMOVE = "remove"


def settle_stored_lines(plan: ReadPlan) -> None:
    """The file's lines replace the draft's of the same funder, kind and purpose. The user decides about the others."""
    if plan.there is None or not plan.fundings:
        return
    if is_stored_already(plan, plan.there):
        for line in plan.funded_lines:
            line.skip(_("The draft already has a budget with the same total, so this amount is ignored."))
        plan.line.note(_("The draft keeps its budget lines. To change their funders or amounts, edit the plan."))
        plan.fundings = []
        return
    new = [funding for _line, funding in plan.fundings]
    keys = set(map(pledge_key, new))
    paid = []
    others = []
    for funding, has_payments in find_unreplaced_lines(plan.there, new):
        is_in_new_line = pledge_key(funding) in keys  # the draft has several lines that the file makes one
        name = {"row": describe_line(funding)}
        # Even a reversed payment is a record, which undoing the import could not restore.
        if has_payments and is_in_new_line:
            text = _("“%(row)s” has payments, so the file cannot replace it. Change this budget in the plan editor.")
            plan.line.refuse("", text % name)
        elif has_payments:
            paid.append(funding)
            plan.line.note(_("“%(row)s” has payments, so it stays in the draft.") % name)
        elif is_in_new_line:
            plan.dropped_fundings.append(funding)
        else:
            others.append(funding)
    if others:
        decide_other_lines(plan, others, total=sum_pledged([*new, *paid]))


def is_stored_already(plan: ReadPlan, draft: ActionPlan) -> bool:
    """Whether the draft has the file's total in lines that the file would not replace, and the file adds no funder."""
    stored = list(draft.fundings.filter(decision=None))
    new = [funding for _line, funding in plan.fundings]
    if plan.has_shares or set(map(pledge_key, stored)) <= set(map(pledge_key, new)):
        return False
    names_no_funder = not any(line.has("institution") for line in plan.funded_lines)
    has_same_total = sum_pledged(new) == sum_pledged(stored)
    return restates(new, stored) or restates(stored, new) or (names_no_funder and has_same_total)


def find_unreplaced_lines(draft: ActionPlan, new: list[Funding]) -> list[tuple[Funding, bool]]:
    """Return the undecided lines that no new one takes the place of, and whether each has payments."""
    unused = Counter(map(pledge_key, new))
    stored = draft.fundings.filter(decision=None).annotate(payment_count=Count("payments"))
    unreplaced: list[tuple[Funding, bool]] = []
    # Those with payments are replaced first, because they cannot be removed.
    for funding in sorted(stored, key=lambda funding: (not funding.payment_count, funding.pk)):
        if unused[pledge_key(funding)]:
            unused[pledge_key(funding)] -= 1
        else:
            unreplaced.append((funding, bool(funding.payment_count)))
    return unreplaced


def decide_other_lines(plan: ReadPlan, others: list[Funding], *, total: int) -> None:
    """``total``: the plan's budget without them."""
    totals = {"kept": rial(total + sum_pledged(others)), "removed": rial(total)}
    comparison = _("The budget is %(kept)s with them, and %(removed)s without them.") % totals
    answer = plan.line.decide(
        "budget_lines",
        _("The draft “%(plan)s” has budget lines that are not in the file.") % {"plan": plan.title},
        {KEEP: _("keep them"), REMOVE: _("remove them")},
        "\n".join([*map(describe_line, others), comparison]),
        for_all=_("For all drafts with budget lines that are not in the file"),
    )
    if answer == REMOVE:
        plan.dropped_fundings += others
        for funding in others:
            text = _("“%(row)s” is not in the file and will be removed from the draft.")
            plan.line.note(text % {"row": describe_line(funding)})


def describe_line(funding: Funding) -> str:
    return _(", ").join(filter(None, [isolate(funding.institution), rial(funding.pledged), isolate(funding.subject)]))
