"""Budget lines that a revocation in release 0.4.0 left at an amount which no decision states."""

from collections import Counter
from collections.abc import Iterator

from django.urls import reverse
from django.utils.translation import gettext as _

from actionplans.domain.amendments.snapshots import REDUCTIONS
from actionplans.domain.budget.budget_lines import LOWERED_FROM, LineKey, line_amounts, line_key, line_name
from actionplans.hooks.data_checks import plan_finding
from actionplans.models import ActionPlan, Funding, PlanProposal
from council.models import Decision, Revocation
from filing.data_checks import Finding
from persian.direction import reference
from persian.numbers import rial


def differing_budgets() -> Iterator[Finding]:
    revoked = Revocation.objects.values("decision")
    touched = {
        *PlanProposal.objects.filter(decision__in=revoked).values_list("plan", flat=True),
        *Funding.history.filter(decision_id__in=revoked).values_list("plan_id", flat=True),
    }
    text = _("The budget from %(line)s is %(amount)s, but decision %(number)s set it to %(decided)s.")
    for plan in ActionPlan.objects.filter(pk__in=touched).select_related("year"):
        rows = list(plan.fundings.approved().select_related("institution").order_by("-pk"))
        amounts = line_amounts(rows)
        lines = {line_key(row): row for row in rows}
        for key, (decision, decided) in decided_amounts(plan).items():
            if key in lines and amounts[key] != decided:
                words = {"line": line_name(lines[key]), "number": reference(decision.number)}
                problem = text % (words | {"amount": rial(amounts[key]), "decided": rial(decided)})
                url = reverse("admin:actionplans_plan_budget", args=[plan.pk])
                yield plan_finding(f"{lines[key].pk}/{decision.pk}", plan, problem, url, _("Open the budget"))


def decided_amounts(plan: ActionPlan) -> dict[LineKey, tuple[Decision, int]]:
    """Replay the rows' history to find each line's last decision in force, and the amount that it stated.

    An amendment states the whole line. A pledge, and a cut up to release 0.4.0, state only their own row.
    """
    records = Funding.history.filter(plan_id=plan.pk).order_by("history_id")
    standing = Decision.objects.adopted().filter(pk__in=records.values("decision_id")).in_bulk()
    amendments = plan.proposals.filter(act=PlanProposal.Act.AMEND, decision__in=Decision.objects.adopted())
    cuts = {
        (row["id"], row["before"], row["after"]): (one.decision, LOWERED_FROM in row)
        for one in amendments.select_related("decision")
        for row in one.payload.get(REDUCTIONS, [])
    }
    amending = set(amendments.values_list("decision", flat=True))
    amounts: dict[int, int | None] = {}
    totals: Counter[LineKey] = Counter()
    decided: dict[LineKey, tuple[Decision, int]] = {}
    for record in records:
        key = line_key(record)
        was = amounts.get(record.id)
        now = amounts[record.id] = None if record.history_type == "-" else record.approved
        difference = (now or 0) - (was or 0)
        totals[key] += difference
        decision, is_whole = cuts.get((record.id, was, now), (None, False))
        if decision and decision.recorded_at and record.history_date < decision.recorded_at:
            continue  # the same cut, by a decision that was revoked
        if was is None and now is not None:
            decision = standing.get(record.decision_id)
            is_whole = record.decision_id in amending
        if decision:
            earlier = decided[key][1] if key in decided else 0
            decided[key] = decision, totals[key] if is_whole else earlier + difference
    return decided
