"""What the review page asks: the reasons, the agenda, and the other plans' weights if this plan's weight changes."""

from decimal import Decimal
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from actionplans.desks.forms import PercentField
from actionplans.editing.agenda import AgendaForm
from actionplans.editing.forms import typed_total
from actionplans.editing.routes import Routes
from actionplans.editing.workspace import Workspace
from actionplans.figures import plan_progress
from actionplans.forms import FigureInput
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import undecided
from actionplans.shares import FULL, sum_of
from actionplans.snapshots import ACTIVITIES, PLAN, REMOVED, amended, id_of, keys_of
from core.governance import gettext_lazy as _
from council.models import ProgramYear
from persian.forms import NormalisedCharField
from persian.numbers import number, rounded_percent


class ReviewForm(AgendaForm):
    prefix = "review"

    def __init__(
        self,
        *args: Any,
        workspace: Workspace,
        routes: Routes,
        user: Any,
        decision: str,
        **kwargs: Any,
    ) -> None:
        """``decision``: the id of the proposal from whose meeting the user came, if any."""
        super().__init__(*args, **kwargs)
        self.plan, self.pending = workspace.plan, workspace.pending
        self.others: dict[str, ActionPlan] = {}
        if routes.corrections:
            self.fields["correction_reason"] = NormalisedCharField(
                label=_("Reason for the correction"), max_length=1000, widget=forms.TextInput({"dir": "auto"})
            )
        if routes.sent_count:
            self.fields["council_reason"] = NormalisedCharField(
                label=_("Reason for the council"),
                max_length=2000,
                initial=self.pending.reason if self.pending else "",
                widget=forms.Textarea({"rows": 2, "dir": "auto"}),
            )
        if routes.sent_count and not self.pending:
            self.add_agenda_fields(user, decision)
        self.weight = Decimal(routes.payload.get("weight", self.plan.weight))
        is_reweighted = routes.is_revised and self.weight != Decimal(workspace.shown[PLAN]["weight"])
        self.must_balance = is_reweighted and self.plan.year.state != ProgramYear.State.PLANNING
        if self.must_balance:
            self.add_weight_fields()

    def add_weight_fields(self) -> None:
        """A plan that waits for a decision keeps its weight, unless it is only reweighted by this very proposal."""
        year, decision = self.plan.year, self.pending and self.pending.decision_id
        waiting = {row.plan_id: row for row in PlanProposal.objects.filter(undecided(), plan__year=year)}
        self.fixed = self.weight
        for plan in year.plans.exclude(pk=self.plan.pk).order_by("number"):
            proposal = waiting.get(plan.pk)
            payload = proposal.payload if proposal and proposal.decision_id == decision else None
            weight = Decimal((payload or {}).get("weight", plan.weight))
            is_free = proposal is None or (proposal.act == PlanProposal.Act.AMEND and set(payload or ()) == {"weight"})
            if is_free and (plan.is_in_progress or plan.stopped_on):
                name = f"weight_{plan.pk}"
                self.fields[name] = PercentField(label=str(plan), initial=weight, widget=FigureInput)
                self.others[name] = plan
            elif plan.approved_by_id or payload is not None:
                self.fixed += weight

    @property
    def weight_fields(self) -> list[Any]:
        return [self[name] for name in self.others]

    @property
    def total_weight(self) -> Decimal | None:
        total = typed_total(self.weight_fields)
        return None if total is None else self.fixed + total

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        if self.must_balance and not set(self.others) & set(self.errors):
            total = self.fixed + sum_of(cleaned[name] for name in self.others)
            if total != FULL:
                text = _("The plans of the year would total %(sum)s. Change the weights so that they total 100.")
                raise ValidationError(text % {"sum": number(total)})
        return cleaned

    @property
    def weights(self) -> dict[ActionPlan, Decimal]:
        return {plan: self.cleaned_data[name] for name, plan in self.others.items()}


def progress_effect(workspace: Workspace, routes: Routes) -> tuple[Decimal, Decimal] | None:
    """Verified progress now and once the proposal is adopted; None if it stays the same."""
    figures = plan_progress(workspace.plan).figures if ACTIVITIES in routes.payload else None
    if figures is None:
        return None
    verified = {row.facts.number: row.verified or 0 for row in figures.activities}
    after = amended(workspace.current, routes.payload)
    keys = [key for key in keys_of(after, ACTIVITIES) if not after[key].get(REMOVED)]
    then = sum_of(Decimal(after[key]["weight"]) * verified.get(id_of(key) or 0, 0) for key in keys) / FULL
    shares = rounded_percent(figures.verified), rounded_percent(then)
    return shares if shares[0] != shares[1] else None
