"""Entering the yearly price index."""

from typing import Any

from django import forms
from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from actionplans.admin.base import FigureAdminMixin
from core.admin.replaced_pages import ReplacedListAdmin
from filing.form_merge import replace_data
from filing.services import record_change
from filing.versions import VersionedAdmin, VersionedModelForm
from reports.admin.news import NewsItemAdmin
from reports.domain.price_checks import break_question, stored_levels
from reports.domain.prices import Prices
from reports.models import PriceIndex

__all__ = ["NewsItemAdmin", "PriceIndexAdmin"]


class PriceIndexForm(VersionedModelForm):
    """Asks about a value that is far from its neighbours. Saving the same value again confirms it."""

    questioned = forms.CharField(required=False, widget=forms.HiddenInput)

    def clean(self) -> dict[str, Any]:
        super().clean()
        data = self.cleaned_data
        year = self.instance.year if self.instance.pk else data.get("year")
        value = data.get("value")
        if year is None or value is None or "value" not in self.changed_data:
            return data
        levels = stored_levels() | {year.year: value}
        entered = f"{year.year}:{value:.2f}"
        questions = [break_question(levels, *pair) for pair in Prices(levels).breaks() if year.year in pair]
        if questions and data.get("questioned") != entered:
            advice = _("Correct the value, or save again to confirm it. After a change of base, enter all years again.")
            self.add_error("value", " ".join([*questions, str(advice)]))
            replace_data(self, {"questioned": [entered]})
        return data


@admin.register(PriceIndex)
class PriceIndexAdmin(ReplacedListAdmin, FigureAdminMixin, VersionedAdmin):  # type: ignore[misc]  # untyped mixins
    list_screen = "admin:reports_overview"
    form = PriceIndexForm
    fields = ["year", "value", "source", "source_en", "questioned"]
    fixed = ["year"]

    def save_model(self, request: HttpRequest, obj: PriceIndex, form: Any, change: bool) -> None:
        """A sample index becomes a real one when somebody names its source."""
        obj.is_sample = obj.is_sample and "source" not in form.changed_data
        super().save_model(request, obj, form, change)
        record_change(obj, by=request.user, old=str(form.initial.get("value", "")), new=str(obj.value), why=obj.source)

    def delete_model(self, request: HttpRequest, obj: PriceIndex) -> None:
        record_change(obj, by=request.user, old=str(obj.value), new="deleted")
        super().delete_model(request, obj)
