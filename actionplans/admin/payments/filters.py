"""Filters of the payments: by the day of payment, and by receipt."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from core.admin.admin import choice_filter
from persian.forms import JalaliDateField

RECEIPTS = {
    "no": (_("No receipt"), lambda rows: rows.without_receipt()),
    "yes": (_("With a receipt"), lambda rows: rows.exclude(file=None)),
}
ReceiptFilter = choice_filter(_("receipt"), "receipt", RECEIPTS)


class PeriodForm(forms.Form):
    """Both days are included, and either may be left out."""

    paid_from = JalaliDateField(label=_("From date"), required=False)
    paid_until = JalaliDateField(label=_("To date"), required=False)
    hides_optional = True

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        first = data.get("paid_from")
        last = data.get("paid_until")
        if first and last and last < first:
            self.add_error("paid_until", _("The end date must not be before the start date."))
        return data


class PeriodFilter(admin.ListFilter):
    """A date that cannot be read shows its error above an empty list, so that no total is taken for the period's."""

    title = _("period")
    template = "admin/actionplans/payment/period_filter.html"

    def __init__(self, request: HttpRequest, params: dict[str, Any], model: Any, model_admin: Any) -> None:
        super().__init__(request, params, model, model_admin)
        typed = {name: params.pop(name)[-1] for name in PeriodForm.base_fields if name in params}
        self.used_parameters = {name: text for name, text in typed.items() if text}
        self.form = PeriodForm(self.used_parameters)

    def has_output(self) -> bool:
        return True

    def expected_parameters(self) -> list[str | None]:
        return list(PeriodForm.base_fields)

    def queryset(self, request: HttpRequest, queryset: Any) -> Any:
        if not self.form.is_valid():
            return queryset.none()
        days = self.form.cleaned_data
        bounds = {"paid_on__gte": days["paid_from"], "paid_on__lte": days["paid_until"]}
        return queryset.filter(**{lookup: day for lookup, day in bounds.items() if day})

    def choices(self, changelist: Any) -> Iterator[Any]:
        """One entry: the link that clears the period, and the list's other parameters, which the form keeps."""
        left_out = [*self.expected_parameters(), *changelist.defaults]
        others = [(name, value) for name, value in changelist.params.items() if name not in left_out]
        yield {"query_string": changelist.get_query_string(remove=self.expected_parameters()), "others": others}
