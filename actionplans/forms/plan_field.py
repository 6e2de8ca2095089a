"""The optional form field with which a visit, gathering or joint action names its action plan."""

import datetime as dt
from typing import Any

from django import forms
from django.db.models import Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.models import ActionPlan
from council.models import ProgramYear
from persian.digits import localised
from persian.direction import isolate


def label_with_year(plan: ActionPlan) -> str:
    """A plan that continues has the same number and title in every year."""
    return f"{isolate(plan)} ({localised(plan.year.year)})"


class PlanField(forms.ModelChoiceField):
    """Offers the approved plans of years that are not closed."""

    def __init__(self) -> None:
        super().__init__(self.offered(None), label=gettext_lazy("Related action plan"), required=False)

    @staticmethod
    def offered(current: int | None) -> Any:
        is_offered = ~Q(year__state=ProgramYear.State.CLOSED) | Q(pk=current)
        return ActionPlan.objects.approved().filter(is_offered).select_related("year")

    def label_from_instance(self, obj: Any) -> str:
        return label_with_year(obj)


def offer_current_plan(form: Any) -> None:
    """A record of a closed year can be corrected without losing its plan."""
    if "plan" in form.fields:
        form.fields["plan"].queryset = PlanField.offered(form.instance.plan_id)


def check_plan_year(form: Any, day: dt.date | None) -> None:
    """A plan counts only what happens in its own year."""
    plan = form.cleaned_data.get("plan")
    if plan and day and not plan.year.start <= day <= plan.year.end:
        text = _("This plan belongs to %(year)s, but the date does not. Choose another plan, or none.")
        form.add_error("plan", text % {"year": localised(plan.year.year)})
