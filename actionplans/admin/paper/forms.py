"""What a correction asks: the reason, a further scan, and the other plans' weights or the right date."""

from decimal import Decimal
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.admin.editing.year_weights import YearWeightsForm
from actionplans.admin.planning.asking import zero_weights
from actionplans.domain.paper.rules import reweighable
from actionplans.forms.scan_form import ScanForm
from actionplans.models import ActionPlan
from core.forms.confirming import bind_tick
from core.forms.reasons import reason_field
from persian.forms import JalaliDateField


class CorrectionForm(YearWeightsForm, ScanForm):
    def add_correction_fields(self, user: User) -> None:
        self.fields["paper_reason"] = reason_field(_("What was mistyped (public)"))
        hint = _("Only if a page is missing or unreadable. The earlier scans stay.")
        self.add_scan_field(user, label=_("Another scan"), help_text=hint, required=False)

    def add_paper_weights(self, plan: ActionPlan, weight: Decimal) -> None:
        self.add_weight_fields(plan.year, {plan.pk: weight}, None, only=set(reweighable(plan.year)))
        self.initial.update(self.suggest_weights())


class PlanCorrectionForm(CorrectionForm):
    """Adds a draft, or strikes an approved plan. ``kind`` stops a repeated form from doing the opposite."""

    kind = forms.ChoiceField(choices=[("add", "add"), ("strike", "strike")], widget=forms.HiddenInput)

    def __init__(self, *, plan: ActionPlan, user: User, **kwargs: Any) -> None:
        super().__init__(initial={"kind": "add" if plan.is_draft else "strike"}, **kwargs)
        self.add_paper_weights(plan, plan.weight if plan.is_draft else Decimal(0))
        if plan.is_draft and (zeros := zero_weights([plan])):
            label = _("The weights of 0 are intended")
            self.fields["zero_weights"] = forms.BooleanField(label=label, help_text=" ".join(zeros))
            bind_tick(self, "zero_weights", zeros)
        self.add_correction_fields(user)

    def clean(self) -> dict[str, Any]:
        self.require_balance()
        return self.cleaned_data


class DateCorrectionForm(CorrectionForm):
    def __init__(self, *, user: User, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["decided_on"] = JalaliDateField(label=_("Date of the decision"))
        self.add_correction_fields(user)
