"""The admin page on which a plan and its indicators are linked to an earlier year's."""

from functools import partial
from typing import Any

from django import forms
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import ActionPlan, Indicator
from actionplans.services.predecessors import set_indicator_predecessors, set_predecessor
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.admin.record_parts import admin_url
from persian.pairs import in_language


def label(row: ActionPlan | Indicator) -> str:
    return f"{row.year} › {row}" if isinstance(row, ActionPlan) else f"{row} ({in_language(row.unit, row.unit_en)})"


class EarlierField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        return label(obj)


class PredecessorForm(forms.Form):
    """Indicators can be chosen once the plan has a predecessor."""

    def __init__(self, plan: ActionPlan, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.plan = plan
        offered = Q(approved_by__isnull=False, year__year__lt=plan.year.year) | Q(pk=plan.copied_from_id)
        plans = ActionPlan.objects.filter(offered).select_related("year")
        self.fields["earlier"] = EarlierField(
            plans, label=_("Continues the plan"), required=False, initial=plan.copied_from_id
        )
        self.indicators = {f"indicator_{row.pk}": row for row in plan.indicators.all() if plan.copied_from_id}
        self.fieldsets = [(None, {"fields": ["earlier"]}), (_("Indicators"), {"fields": list(self.indicators)})]
        choices = Indicator.objects.filter(plan=plan.copied_from_id)
        for name, row in self.indicators.items():
            self.fields[name] = EarlierField(choices, label=label(row), required=False, initial=row.copied_from_id)

    def save(self, by: User) -> None:
        if "earlier" in self.changed_data:
            set_predecessor(plan=self.plan, earlier=self.cleaned_data["earlier"], by=by)
        else:
            sent = {row.pk: self.cleaned_data[name] for name, row in self.indicators.items() if name in self.data}
            set_indicator_predecessors(plan=self.plan, earlier=sent, by=by)


@for_who_may("actionplans.change_actionplan")
def plan_predecessor(request: HttpRequest, pk: int) -> HttpResponse:
    plan = get_object_or_404(ActionPlan.objects.select_related("year"), pk=pk)
    hint = _(
        "The public page shows linked years side by side. Save the plan’s link first, then check its indicators. "
        "Link two indicators only if they measure the same thing: they will share a chart."
    )
    return confirm_step(
        request,
        model=ActionPlan,
        title=_("Link to an earlier year"),
        subject=label(plan),
        consequences=[hint],
        form_class=partial(PredecessorForm, plan),
        button=_("Save"),
        save=lambda form: form.save(request.user),
        back=admin_url(plan),
        success_url=request.path,
        done=_("The links to the earlier year were saved."),
        context={"help_page": "planning"},
    )
