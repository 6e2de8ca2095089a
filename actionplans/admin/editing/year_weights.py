"""The weights of a year's other plans, for a proposal that must keep their total at 100."""

from collections.abc import Container, Mapping
from decimal import Decimal

from django import forms
from django.utils.translation import gettext as _

from actionplans.admin.editing.forms import sum_typed_weights
from actionplans.domain.plan_titles import numbered_title
from actionplans.domain.shares import FULL, scaled, sum_of
from actionplans.forms import FigureInput
from actionplans.forms.deferred_form import DeferredChangesForm
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import undecided
from council.models import ProgramYear
from persian.figure_fields import PercentField
from persian.numbers import number


class YearWeightsForm(DeferredChangesForm):
    """``others``: the plans whose weight can be changed, by field name. ``fixed``: the weight of all the rest."""

    others: Mapping[str, ActionPlan] = {}
    fixed: Decimal = Decimal(0)
    must_balance = False

    def add_weight_fields(
        self,
        year: ProgramYear,
        own: Mapping[int, Decimal],
        decision: int | None,
        only: Container[ActionPlan] | None = None,
    ) -> None:
        """A plan that waits for a decision keeps its weight, unless it is only reweighted by this very proposal."""
        waiting = {row.plan_id: row for row in PlanProposal.objects.filter(undecided(), plan__year=year)}
        self.must_balance = True
        self.fixed = sum_of(own.values())
        others = {}
        for plan in year.plans.exclude(pk__in=list(own)).order_by("number"):
            proposal = waiting.get(plan.pk)
            payload = proposal.payload if proposal and proposal.decision_id == decision else None
            weight = Decimal((payload or {}).get("weight", plan.weight))
            is_free = proposal is None or (proposal.act == PlanProposal.Act.AMEND and set(payload or ()) == {"weight"})
            is_included = only is None or plan in only
            can_be_reweighted = plan.is_in_progress or plan.stopped_on
            if is_free and is_included and can_be_reweighted:
                name = f"weight_{plan.pk}"
                self.fields[name] = PercentField(label=numbered_title(plan), initial=weight, widget=FigureInput)
                others[name] = plan
            elif plan.approved_by_id or payload is not None:
                self.fixed += weight
        self.others = others

    def suggest_weights(self) -> dict[str, Decimal]:
        """Return the other plans' weights in their present proportions, so that the year totals 100."""
        weights = [self.fields[name].initial for name in self.others]
        return dict(zip(self.others, scaled(weights, max(FULL - self.fixed, Decimal(0))), strict=True))

    @property
    def weight_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.others]

    @property
    def total_weight(self) -> Decimal | None:
        total = sum_typed_weights(self.weight_fields)
        return None if total is None else self.fixed + total

    def require_balance(self) -> None:
        if self.must_balance and not set(self.others) & set(self.errors) and self.total_weight != FULL:
            text = _("The plans of the year would total %(sum)s. Change the weights so that they total 100.")
            self.add_error(None, text % {"sum": number(self.total_weight)})

    @property
    def weights(self) -> dict[ActionPlan, Decimal]:
        return {plan: self.cleaned_data.get(name, plan.weight) for name, plan in self.others.items()}

    @property
    def reweighted(self) -> list[ActionPlan]:
        return [plan for plan, weight in self.weights.items() if weight != plan.weight]
