"""Lays out a changelist's columns as two-line rows, following the ``list_…`` options of ``ListedAdmin``."""

import datetime as dt
import re
from collections.abc import Iterable, Iterator
from html import escape
from operator import attrgetter
from typing import Any

from django.contrib.admin.templatetags.admin_list import result_headers
from django.contrib.admin.templatetags.admin_urls import add_preserved_filters
from django.contrib.admin.utils import display_for_field, display_for_value, lookup_field
from django.core.exceptions import ObjectDoesNotExist
from django.db.models import Model
from django.http import HttpRequest
from django.utils.html import conditional_escape, format_html
from django.utils.safestring import SafeString
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from core.admin import cells
from persian.numbers import DASH

CHECKBOX = "action_checkbox"
SHORT = 20  # characters
TAGS = re.compile(r"<[^>]+>")
STATUS_COLUMNS = ("state", "status", "shown_state", "shown_verdict")


def column_name(column: Any) -> str:
    return column if isinstance(column, str) else column.__name__


def wrapping(html: str) -> str:
    """A class that keeps a date or short name on one line, or lets an overlong word break."""
    text = TAGS.sub(" ", html).strip()
    if len(text) <= SHORT:
        return "short "
    return "long " if max(map(len, text.split())) > SHORT else ""


def shown_columns(admin: Any, names: Iterable[str]) -> list[str]:
    available = [name for name in names if name not in (CHECKBOX, "is_sample", *admin.list_details)]
    return [name for name in admin.list_columns or available if name in available]


def cell_html(admin: Any, column: Any, row: Model, *, is_linked: bool) -> Any:
    """Return a row's HTML in this column, or a bool for a flag."""
    try:
        field, _attribute, value = lookup_field(column, row, admin)
    except ObjectDoesNotExist:
        return ""
    if isinstance(value, bool):
        return value
    if isinstance(value, dt.date):
        value = cells.short_datetime(value) if isinstance(value, dt.datetime) else cells.short_date(value)
    elif field and not field.is_relation:
        text = display_for_field(value, field, "", avoid_link=is_linked)
        if field.name == "state" and value in admin.list_tones:
            return cells.badge(text, admin.list_tones[value])
        value = capfirst(str(text)) if field.choices else text
    elif not isinstance(value, str):
        value = display_for_value(value, "")
    return conditional_escape(value)


class Table:
    def __init__(self, changelist: Any, request: HttpRequest) -> None:
        self.changelist = changelist
        self.request = request
        self.admin = admin = changelist.model_admin
        columns = {column_name(column): column for column in changelist.list_display}
        self.headers: dict[str, Any] = dict(zip(columns, result_headers(changelist), strict=True))
        self.columns = {name: column for name, column in columns.items() if name not in changelist.hidden_fields}
        details = [name for name in admin.list_details if name in self.columns]
        self.details = {name: conditional_escape(capfirst(str(self.headers[name]["text"]))) for name in details}
        shown = shown_columns(admin, self.columns)
        self.name = admin.list_name or shown[0]
        others = [name for name in shown if name != self.name]
        self.on_phone = admin.list_phone or ([name for name in others if name in STATUS_COLUMNS] or others)[:1]
        self.shown = [CHECKBOX, *shown] if CHECKBOX in self.columns else shown
        self.cell_classes = {name: escape(self.classes("field", name)) for name in self.shown}
        links = changelist.list_display_links
        self.linked = set() if links is None else {self.name, *map(column_name, links)}
        self.menus = [
            sorted(admin.row_actions(request, row), key=attrgetter("is_destructive")) for row in changelist.result_list
        ]
        self.has_menus = any(self.menus)

    def head(self) -> list[dict[str, Any]]:
        return [self.headers[name] | {"classes": self.classes("column", name)} for name in self.shown]

    def sort_menu(self) -> dict[str, Any] | None:
        """Every sortable column, if one of them has no heading, at least on a phone."""
        by_label: dict[str, str] = {}
        for name in [*self.shown, *self.columns]:
            if self.headers[name]["sortable"] and self.headers[name]["text"]:
                by_label.setdefault(str(self.headers[name]["text"]), name)
        hidden = set(by_label.values()) - {self.name, *self.on_phone, "is_sample"}
        if not hidden or self.changelist.result_count < 2:
            return None
        headers = [self.headers[name] for name in by_label.values() if name != "is_sample"]
        return {"headers": headers, "is_for_phones": hidden <= set(self.shown)}

    def rows(self) -> Iterator[dict[str, Any]]:
        for row, menu in zip(self.changelist.result_list, self.menus, strict=True):
            html = SafeString("".join(self.cell(row, name) for name in self.shown))
            yield {"object": row, "cells": html, "menu": menu}

    def classes(self, prefix: str, name: str) -> str:
        if name == CHECKBOX:
            return "action-checkbox"
        marks = ["num"] if name in self.admin.list_numbers else []
        if name != self.name:
            marks.append("beside" if name in self.on_phone else "wide-only")
        return " ".join([*marks, f"{prefix}-{name}"])

    def value(self, row: Model, name: str) -> Any:
        return cell_html(self.admin, self.columns[name], row, is_linked=name in self.linked)

    def cell(self, row: Model, name: str) -> str:
        """Every part is escaped already, so they are joined without ``format_html``, which is slow."""
        html = self.value(row, name)
        if isinstance(html, bool):
            html = cells.fine(_("Yes")) if html else format_html('<span class="quiet">{}</span>', _("No"))
        html = html or SafeString(DASH)
        if name in self.linked and "<a " not in html:
            html = self.link(row, html)
        if name != self.name:
            return f'<td class="{wrapping(html)}{self.cell_classes[name]}">{html}</td>'
        return f'<th scope="row" class="{self.cell_classes[name]}">{cells.two_lines(html, *self.second_line(row))}</th>'

    def second_line(self, row: Model) -> Iterator[Any]:
        """A flag is written as its heading. A date or number follows its heading, as it says nothing alone."""
        for name, heading in self.details.items():
            value = self.value(row, name)
            if isinstance(value, bool):
                yield heading if value else ""
            elif value != DASH:
                yield SafeString(f"{heading}: {value}") if value[:1].isdigit() else value
        if self.changelist.is_mixed and self.value(row, "is_sample"):
            yield _("Sample")

    def link(self, row: Model, html: SafeString) -> SafeString:
        changelist = self.changelist
        context = {"preserved_filters": changelist.preserved_filters, "opts": changelist.opts}
        url = self.admin.row_url(self.request, row) or add_preserved_filters(context, changelist.url_for_result(row))
        if changelist.is_popup:
            key = row.serializable_value(changelist.to_field or changelist.pk_attname)
            return format_html('<a href="{}" data-popup-opener="{}">{}</a>', url, key, html)
        return SafeString(f'<a href="{escape(url)}">{html}</a>')
