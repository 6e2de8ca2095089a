"""What a record page shows: facts, lists of related rows, and events."""

import datetime as dt
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.contrib.admin.utils import (
    display_for_field,
    display_for_value,
    flatten,
    label_for_field,
    lookup_field,
    quote,
)
from django.core.exceptions import ObjectDoesNotExist
from django.db.models import Model
from django.http import HttpRequest
from django.template.defaultfilters import linebreaksbr
from django.urls import reverse
from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from core.admin.cells import Link
from core.forms.renderer import ENGLISH
from persian.digits import localised
from persian.numbers import DASH
from persian.pairs import in_language


@dataclass(frozen=True)
class Fact:
    name: str
    label: object
    value: str


@dataclass(frozen=True)
class Row:
    """``action`` names the page's action whose button belongs to this row, and ``values`` are its hidden inputs."""

    title: object
    url: str = ""
    aside: object = ""
    detail: object = ""
    action: str = ""
    values: Mapping[str, object] | None = None


@dataclass(frozen=True)
class RowList:
    """Shown if it has rows, a ``link`` or an ``empty`` text. ``count`` is the total, if only some rows are listed."""

    title: object
    rows: Sequence[Row]
    link: Link | None = None
    empty: object = ""
    count: int | None = None

    @property
    def total(self) -> int:
        return self.count or len(self.rows)


@dataclass(frozen=True)
class Event:
    title: object
    at: dt.date
    by: object = ""
    note: object = ""


def admin_url(row: Model, page: str = "change") -> str:
    return reverse(f"admin:{row._meta.app_label}_{row._meta.model_name}_{page}", args=[quote(row.pk)])


def url_for_reader(site: Any, request: HttpRequest, row: Model) -> str:
    """The row's admin page, if it has one that this user may open."""
    model = type(row)
    may_open = site.is_registered(model) and site.get_model_admin(model).has_view_or_change_permission(request, row)
    return admin_url(row) if may_open else ""


def read_value(admin: Any, request: HttpRequest, row: Model, name: str) -> str:
    """A field, property or admin method as HTML. Empty if it has no value."""
    try:
        field, _attribute, value = lookup_field(name, row, admin)
    except ObjectDoesNotExist:
        return ""
    if isinstance(value, Model) and (url := url_for_reader(admin.admin_site, request, value)):
        return format_html('<a href="{}">{}</a>', url, value)
    if isinstance(value, bool):
        value = _("Yes") if value else _("No")
    elif isinstance(value, dt.time):
        value = localised(f"{value:%H:%M}")
    elif field and field.many_to_many:
        value = _(", ").join(map(str, value.all())) if value else ""
    elif field and field.choices:
        value = capfirst(display_for_field(value, field, ""))
    elif field:
        value = display_for_field(value, field, "")
    if hasattr(value, "__html__"):
        return "" if value == DASH else value
    return "" if value == DASH else linebreaksbr(display_for_value(value, ""))


def read_only_fact(admin: Any, request: HttpRequest, row: Model, name: str) -> Fact | None:
    """A form's read-only field, unless it is empty."""
    try:
        value = read_value(admin, request, row, name)
    except AttributeError, ValueError:  # like Django: a row that is being added lacks its relations
        return None
    return Fact(name, capfirst(str(label_for_field(name, type(row), admin))), value) if value else None


def facts_of(admin: Any, request: HttpRequest, row: Model, names: Iterable[str]) -> list[Fact]:
    """The values that are not empty, in the reader's language. Inputs that only a form has are skipped."""
    columns = {field.name for field in row._meta.fields}
    facts = []
    for name in names:
        is_translation = name.endswith(ENGLISH) and name.removesuffix(ENGLISH) in columns
        if is_translation or not (hasattr(type(row), name) or hasattr(admin, name)):
            continue
        english = read_value(admin, request, row, name + ENGLISH) if name + ENGLISH in columns else ""
        if value := in_language(read_value(admin, request, row, name), english) or english:
            facts.append(Fact(name, capfirst(str(label_for_field(name, type(row), admin))), value))
    return facts


def inline_list(inline: Any, request: HttpRequest, record: Model) -> RowList:
    """An inline's rows, each named by its first value."""
    formset = inline.get_formset(request, record)(instance=record, queryset=inline.get_queryset(request))
    names = [name for name in flatten(inline.get_fields(request, record)) if name != formset.fk.name]
    rows = []
    for row in formset.get_queryset():
        facts = facts_of(inline, request, row, names)
        detail = format_html_join(" · ", "{}: <bdi>{}</bdi>", ((fact.label, fact.value) for fact in facts[1:]))
        rows.append(Row(facts[0].value if facts else row, detail=detail))
    return RowList(inline.verbose_name_plural, rows)
