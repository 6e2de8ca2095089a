"""A choice of institution that also takes the name of a new one."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from core.db.numbering import insert_with_unique
from core.db.slugs import free_slug
from council.models import Institution
from persian.forms import NormalisedCharField
from persian.text import search_key

NAME_LENGTH = 200


@dataclass(frozen=True)
class TypedName:
    text: str


class InstitutionSelect(forms.Select):
    """The list with a text input, ``<name>_new``, below it; only the input while the list is empty."""

    def value_from_datadict(self, data: Any, files: Any, name: str) -> Any:
        text = data.get(f"{name}_new", "").strip()
        return TypedName(text) if text else super().value_from_datadict(data, files, name)

    def use_required_attribute(self, initial: Any) -> bool:
        return False

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        text = value.text if isinstance(value, TypedName) else ""
        if text and (found := find_institution(text)):
            text, value = "", found.pk
        choices = list(iter(self.choices))
        box = forms.TextInput({"dir": "auto", "maxlength": NAME_LENGTH, "placeholder": _("Name of the institution")})
        if not any(key for key, _label in choices):
            return box.render(f"{name}_new", text, self.attrs | (attrs or {}), renderer)
        hint = _("Or type a new institution")
        return format_html(
            "{} {}",
            forms.Select(self.attrs, choices).render(name, value, attrs, renderer),
            box.render(f"{name}_new", text, {"placeholder": hint, "aria-label": hint}, renderer),
        )


class InstitutionField(forms.ModelChoiceField):
    """Only for users who may add institutions.

    Like the admin's popup, it adds the institution at once, even if the rest of the form has errors.
    """

    widget = InstitutionSelect

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(Institution.objects.all(), **kwargs)

    def to_python(self, value: Any) -> Any:
        if not isinstance(value, TypedName):
            return super().to_python(value)
        name = NormalisedCharField(max_length=NAME_LENGTH).clean(value.text)
        return find_institution(name) or add_institution(name)


def find_institution(name: str) -> Institution | None:
    key = search_key(name)
    rows = Institution.objects.all()
    return next((row for row in rows if key and key in map(search_key, (row.name, row.name_en, row.short_name))), None)


def add_institution(name: str) -> Institution:
    row = Institution(name=name, kind=Institution.Kind.OTHER)
    insert_with_unique(row, "key", lambda: free_slug(row, "key", ["name"]))
    return row
