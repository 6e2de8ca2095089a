"""Entering the yearly price index."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from actionplans.admin.base import FigureAdminMixin
from core.admin.admin import column
from filing.services import record_change
from filing.versions import VersionedAdmin
from persian.digits import localised
from persian.numbers import number
from reports.models import PriceIndex


@admin.register(PriceIndex)
class PriceIndexAdmin(FigureAdminMixin, VersionedAdmin):  # type: ignore[misc]  # the mixins are untyped
    list_display = ["shown_year", "shown_value", "source", "is_sample"]
    list_select_related = ["year"]
    fields = ["year", "value", "source", "source_en"]
    fixed = ["year"]
    actions = None

    shown_year = column(_("year"), "year__year", localised)
    shown_value = column(_("price index"), "value", number)

    def save_model(self, request: HttpRequest, obj: PriceIndex, form: Any, change: bool) -> None:
        """A sample index becomes a real one when somebody names its source."""
        obj.is_sample = obj.is_sample and "source" not in form.changed_data
        super().save_model(request, obj, form, change)
        record_change(obj, by=request.user, old=str(form.initial.get("value", "")), new=str(obj.value), why=obj.source)

    def delete_model(self, request: HttpRequest, obj: PriceIndex) -> None:
        record_change(obj, by=request.user, old=str(obj.value), new="deleted")
        super().delete_model(request, obj)
