"""A choice of institution that also takes the name of a new one."""

from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from dataclasses import dataclass
from functools import wraps
from typing import Any

from django import forms
from django.db import transaction
from django.db.models import ProtectedError
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from council.domain.institution_names import match_institution
from council.models import Institution
from council.services.new_records import add_institution
from persian.forms import NormalisedCharField

NAME_LENGTH = 200
_added: ContextVar[list[Institution]] = ContextVar("institutions added by the current view")


@dataclass(frozen=True)
class TypedName:
    text: str


class InstitutionSelect(forms.Select):
    """The list with a text input, ``<name>_new``, below it; only the input while the list is empty."""

    takes_new_option = True  # so an optional field is asked even then

    def value_from_datadict(self, data: Any, files: Any, name: str) -> Any:
        text = data.get(f"{name}_new", "").strip()
        return TypedName(text) if text else super().value_from_datadict(data, files, name)

    def use_required_attribute(self, initial: Any) -> bool:
        return False

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        text = value.text if isinstance(value, TypedName) else ""
        added = {str(row.pk): row.name for row in _added.get([])}  # gone by the time this page is sent back
        text = text or added.get(str(value), "")
        choices = [choice for choice in self.choices if str(choice[0]) not in added]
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

    Validation needs a saved row, so it adds the institution at once. Its view must use ``drops_unsaved_institutions``.
    """

    widget = InstitutionSelect

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(Institution.objects.all(), **kwargs)

    def to_python(self, value: Any) -> Any:
        if not isinstance(value, TypedName):
            return super().to_python(value)
        name = NormalisedCharField(max_length=NAME_LENGTH).clean(value.text)
        return match_institution(name, Institution.objects.all()) or add_until_saved(name)


def add_until_saved(name: str) -> Institution:
    row = add_institution(name)
    _added.get([]).append(row)
    return row


def hide_unsaved_institutions(form: forms.BaseForm) -> None:
    """Call it before rendering a form with other lists of institutions: those added by this view will be deleted."""
    for field in form.fields.values():
        if (
            isinstance(field, forms.ModelChoiceField)
            and field.queryset is not None
            and field.queryset.model is Institution
        ):
            field.queryset = field.queryset.exclude(pk__in=[row.pk for row in _added.get([])])


def drops_unsaved_institutions(view: Callable[..., Any]) -> Callable[..., Any]:
    """Delete what ``InstitutionField`` added, unless the view saved a row that refers to it and so protects it.

    A rollback would also lose the uploads that a refused form retains.
    """

    @wraps(view)
    def wrapper(*args: Any, **kwargs: Any) -> Any:
        added: list[Institution] = []
        token = _added.set(added)
        try:
            return view(*args, **kwargs)
        finally:
            _added.reset(token)
            for row in added:
                with suppress(ProtectedError), transaction.atomic():
                    Institution.objects.filter(pk=row.pk).delete()
                    Institution.history.filter(id=row.pk).delete()

    return wrapper
