"""Admin-wide search: a list's name opens that list, and any other query searches the rows."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.contrib import admin
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.http import urlencode
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from persian.text import normalise, search_key

LONGEST = 100  # signs
SHORTEST = 2
SHOWN = 5  # rows of a list; the list itself shows the others


@dataclass(frozen=True)
class FoundRow:
    title: str
    url: str


@dataclass(frozen=True)
class FoundIn:
    """Rows of one list; ``more`` leads to that list, searched for the same."""

    title: str
    rows: list[FoundRow]
    more: str


def lists_of(request: HttpRequest) -> list[FoundRow]:
    """Every list that this person may read, by the names that stand on the first page. No query of rows."""
    rooms = admin.site.get_app_list(request)
    return [
        FoundRow(str(one["name"]), one["admin_url"]) for room in rooms for one in room["models"] if one["admin_url"]
    ]


@require_safe
def find(request: HttpRequest) -> HttpResponse:
    """The exact name of a list leads straight there. One query for each list that can be searched."""
    asked = normalise(request.GET.get("q", ""), one_line=True)[:LONGEST]
    lists = lists_of(request)
    exact = next((one for one in lists if search_key(one.title) == search_key(asked)), None)
    if asked and exact:
        return redirect(exact.url)
    is_long_enough = len(asked) >= SHORTEST
    context = admin.site.each_context(request) | {
        "title": _("Find"),
        "asked": asked,
        "looked_for": asked,  # in the box itself, which stands on every page of the desk
        "is_too_short": bool(asked) and not is_long_enough,
        "lists": [one for one in lists if is_long_enough and search_key(asked) in search_key(one.title)],
        "found": list(found_rows(request, asked)) if is_long_enough else [],
        "all_lists": lists,
    }
    return render(request, "admin/find.html", context)


def found_rows(request: HttpRequest, asked: str) -> Iterator[FoundIn]:
    """By each list's own search, among the rows that this person may see there."""
    for room in admin.site.get_app_list(request):
        for one in room["models"]:
            site_of_rows = admin.site.get_model_admin(one["model"])
            if not (one["admin_url"] and site_of_rows.get_search_fields(request)):
                continue
            rows, may_repeat = site_of_rows.get_search_results(request, site_of_rows.get_queryset(request), asked)
            first = list((rows.distinct() if may_repeat else rows)[: SHOWN + 1])
            if name_found := getattr(site_of_rows, "name_found", None):
                name_found(first)
            if first:
                page = f"admin:{one['model']._meta.app_label}_{one['model']._meta.model_name}_change"
                found = [FoundRow(str(row), reverse(page, args=[row.pk])) for row in first[:SHOWN]]
                more = f"{one['admin_url']}?{urlencode({'q': asked})}" if len(first) > SHOWN else ""
                yield FoundIn(str(one["name"]), found, more)
