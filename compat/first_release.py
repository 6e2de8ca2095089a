"""Helpers of 0.1.0 that the portal no longer uses. They find the apps by name, because this is the lowest layer."""

from collections.abc import Iterator
from importlib import import_module
from typing import Any

from django import forms
from django.db import DEFAULT_DB_ALIAS


def kept_file(place: Any, name: str, stored: dict[str, Any], context: Any) -> Any:
    """Store a file of a cluster's ``evidence`` folder, once for each name."""
    if name not in stored:
        stored[name] = context.paper(place, {"file": name})
    return stored[name]


def dress(form: forms.BaseForm) -> None:
    """Add the public pages' CSS classes to a form's text fields and menus."""
    for widget in (field.widget for field in form.fields.values()):
        if not isinstance(widget, forms.CheckboxInput | forms.RadioSelect) and not widget.is_hidden:
            widget.attrs["class"] = f"{widget.attrs.get('class', '')} field field--wide".strip()


def read_rows(content: bytes, name: str) -> Iterator[tuple[Any, ...]]:
    """Yield the rows of a CSV file or of a workbook's first sheet. Raises ValidationError."""
    reading = import_module("spreadsheets.reading.table")
    with reading.faults_told():
        if name.lower().endswith(".xlsx"):
            workbook = reading.Book(content)
            grid = workbook.grid(next(iter(workbook.sheets)))
        else:
            grid = reading.text_grid(content)
    yield from map(tuple, grid.rows)


def compiled_counts() -> dict[str, tuple[Any, ...]]:
    """Return (SQL, parameters, field) for each count that the yearly page reads together with its year."""
    query = import_module("reports.registries.year_counts").counted_years().order_by().query
    compiler = query.get_compiler(DEFAULT_DB_ALIAS)
    compiler.as_sql()
    return {name: (*compiler.compile(count), count.output_field) for name, count in query.annotation_select.items()}
