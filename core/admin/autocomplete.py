"""Autocomplete for foreign keys in the admin: the newest rows are listed, and the rest are found by typing."""

from contextlib import suppress
from typing import Any

from django import forms
from django.contrib import admin
from django.contrib.admin.views.autocomplete import AutocompleteJsonView
from django.contrib.admin.widgets import AutocompleteSelect
from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from persian.sample_english import sample_name

NEWEST = 40
ALL = "all"  # query parameter


class NewestOrFound(AutocompleteSelect):
    """Autocomplete widget that falls back to the first rows and a link to all of them.

    The fallback applies without JavaScript, and to users without view permission, who may not search.
    """

    def __init__(self, link: Any, request: HttpRequest) -> None:
        """``link`` is the relation field."""
        super().__init__(link, admin.site)
        self.asked = request.GET
        self.is_cut = False
        self.may_search = admin.site.get_model_admin(link.related_model).has_view_permission(request)

    def build_attrs(self, base_attrs: Any, extra_attrs: Any = None) -> dict[str, Any]:
        if self.may_search:
            return super().build_attrs(base_attrs, extra_attrs)
        return forms.Select().build_attrs(base_attrs, extra_attrs)

    def optgroups(self, name: str, value: Any, attrs: Any = None) -> list[Any]:
        field = self.choices.field
        rows = list(field.queryset if ALL in self.asked else field.queryset[: NEWEST + 1])
        self.is_cut = ALL not in self.asked and len(rows) > NEWEST
        if self.is_cut:
            rows.pop()
        for key in set(value) - {"", *(str(row.pk) for row in rows)}:
            with suppress(ValidationError):
                rows.append(field.to_python(key))
        choices = [("", ""), *((row.pk, field.label_from_instance(row)) for row in rows)]
        return forms.Select(choices=choices).optgroups(name, value, attrs)

    def render(self, *args: Any, **kwargs: Any) -> SafeString:
        box = super().render(*args, **kwargs)
        if not self.is_cut:
            return box
        asked = self.asked.copy()
        asked[ALL] = "1"
        words = _(
            "Only the most recent are listed. To choose an older one, open the form with the full list before filling "
            "it in."
        )
        link = format_html('<a href="?{}">{}</a>', asked.urlencode(), words)
        return format_html("{}<noscript>{}</noscript>" if self.may_search else "{} {}", box, link)


class Offering(AutocompleteJsonView):
    """Autocomplete results. A ModelAdmin may filter and order them (``offered``) and label them (``offered_as``)."""

    model_admin: Any

    def get_queryset(self) -> Any:
        rows = super().get_queryset()
        return self.model_admin.offered(rows) if hasattr(self.model_admin, "offered") else rows

    def serialize_result(self, obj: Any, to_field_name: str) -> dict[str, Any]:
        name = getattr(self.model_admin, "offered_as", str)
        return {"id": str(getattr(obj, to_field_name)), "text": sample_name(str(name(obj)))}
