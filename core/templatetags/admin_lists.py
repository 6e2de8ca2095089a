"""Template tags of admin lists and page headers."""

from typing import Any

from django.template import Context, Library
from django.template.loader import render_to_string

from core.admin.cells import short_date, short_datetime
from core.admin.table import Table

register = Library()
register.filter(short_date)
register.filter(short_datetime)


@register.simple_tag(takes_context=True)
def list_table(context: Context, changelist: Any) -> Table:
    return Table(changelist, context["request"])


@register.filter
def more_menu(items: str) -> str:
    """Wrap rendered ``<li>`` elements in the ⋯ menu. Without any there is no menu."""
    return render_to_string("admin/includes/more_menu.html", {"items": items}) if items.strip() else ""
