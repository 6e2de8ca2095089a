"""The admin's forms for visits, joint actions and gatherings."""

from typing import Any, cast

from django import forms
from django.contrib import admin
from django.contrib.admin.widgets import AutocompleteSelectMultiple
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from actionplans.forms.plan_field import PlanField, check_plan_year, offer_current_plan
from members.models import Firm, JointAction
from members.models.network import FEWEST_FIRMS
from notices.models import Notice
from persian.jalali import today
from reach.models import plan_of
from reach.services import check_firm, takes_attendance


def surviving(firms: Any) -> list[Firm]:
    """A record may have been merged while the form was open."""
    return list(dict.fromkeys(firm.merged_into or firm for firm in firms))


class VisitForm(forms.ModelForm):
    plan = PlanField()
    user: User | None = None

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offer_current_plan(self)

    def clean_firm(self) -> Firm:
        [firm] = surviving([self.cleaned_data["firm"]])
        check_firm(firm, by=self.user, is_new=firm.pk != self.instance.firm_id)
        return firm

    def clean(self) -> dict[str, Any]:
        super().clean()
        check_plan_year(self, self.cleaned_data.get("visited_on"))
        return self.cleaned_data


class JointActionForm(forms.ModelForm):
    hides_optional = ("firms",)

    plan = PlanField()

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "plan" in self.fields and (plan := plan_of(self.instance)):
            self.initial["plan"] = plan.pk
            cast("PlanField", self.fields["plan"]).queryset = PlanField.offered(plan.pk)

    def clean_done_on(self) -> Any:
        if "done_on" in self.changed_data and self.cleaned_data["done_on"] > today():
            raise forms.ValidationError(_("The date cannot be in the future."))
        return self.cleaned_data["done_on"]

    def clean_firms(self) -> list[Firm]:
        """An action of a whole network need not name its firms."""
        firms = surviving(self.cleaned_data["firms"])
        is_stated = "firms" in self.changed_data or not (self.instance.pk or self["network"].data)
        if len(firms) < FEWEST_FIRMS and is_stated:
            raise forms.ValidationError(_("Choose at least two firms."))
        return firms

    def clean(self) -> dict[str, Any]:
        super().clean()
        check_plan_year(self, self.cleaned_data.get("done_on"))
        return self.cleaned_data


class GatheringForm(forms.Form):
    """It only ever adds firms, so two people who fill it in at once lose nothing."""

    plan = PlanField()
    firms = forms.ModelMultipleChoiceField(
        Firm.objects.exclude(state=Firm.State.DRAFT),
        label=gettext_lazy("Add firms that attended"),
        help_text=gettext_lazy("Also firms that did not reply. Each is recorded with one person."),
        required=False,
        widget=AutocompleteSelectMultiple(JointAction._meta.get_field("firms"), admin.site),
    )

    def __init__(self, data: Any = None, *, notice: Notice) -> None:
        super().__init__(data, initial={"plan": notice.plan_id})
        self.instance = notice
        self.fields["plan"].show_hidden_initial = True
        offer_current_plan(self)
        if not takes_attendance(notice) and "firms" not in self.data:
            del self.fields["firms"]

    def clean_firms(self) -> list[Firm]:
        return surviving(self.cleaned_data["firms"])

    def clean(self) -> dict[str, Any]:
        if "plan" in self.changed_data:
            check_plan_year(self, self.instance.held_on)
        return self.cleaned_data
