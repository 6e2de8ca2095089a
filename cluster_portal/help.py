"""The admin's help: short guides in both languages. A page's Help link opens the guide about it."""

from django.http import Http404
from django.shortcuts import render
from django.urls import path
from django.utils.translation import get_language, gettext_lazy
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core import modules
from core.admin.pages import frame

PAGES = {
    "setup": gettext_lazy("Setup guide"),
    "late": gettext_lazy("Entering earlier years"),
    "navigation": gettext_lazy("Finding your way around"),
    "roles": gettext_lazy("Who does what"),
    "leaving": gettext_lazy("When someone leaves"),
    "year": gettext_lazy("The annual cycle"),
    "planning": gettext_lazy("Planning a year"),
    "figures": gettext_lazy("Planned, reported, verified"),
    "calling": gettext_lazy("Calling a meeting"),
    "meeting": gettext_lazy("Running a meeting on one screen"),
    "decisions": gettext_lazy("Decisions, quorum and votes"),
    "changes": gettext_lazy("Editing and stopping plans"),
    "recording": gettext_lazy("Recording monthly progress"),
    "verifying": gettext_lazy("Verification and visits"),
    "money": gettext_lazy("Budget and payments"),
    "minutes": gettext_lazy("Minutes, corrections and action items"),
    "slips": gettext_lazy("Revoking and correcting"),
    "members": gettext_lazy("Adding, editing and merging members"),
    "visits": gettext_lazy("Visits and gatherings"),
    "dues": gettext_lazy("Dues and course fees"),
    "courses": gettext_lazy("Running a course"),
    "market": gettext_lazy("Market gaps, outside purchases and requests"),
    "ideas": gettext_lazy("From an idea to a plan"),
    "handover": gettext_lazy("Handover to the network"),
    "closing": gettext_lazy("The new year and closing a year"),
    "edition": gettext_lazy("Finalising and publishing the annual report"),
    "ending": gettext_lazy("Ending the programme"),
}


@require_safe
def help_index(request):
    """The list of the pages."""
    pages = [link(name) for name in offered()]
    return render(request, "admin/help/index.html", frame(request, title=_("Help"), pages=pages))


@require_safe
def help_page(request, name):
    """One page in the reader's language, with the ones before and after it."""
    if name not in PAGES:
        raise Http404
    modules.require("help_pages", name)
    names = offered()
    place = names.index(name)
    context = frame(
        request,
        title=PAGES[name],
        is_setup_guide=name == "setup",
        body=f"admin/help/{get_language()}/{name}.html",
        previous=link(names[place - 1]) if place else None,
        following=link(names[place + 1]) if place + 1 < len(names) else None,
    )
    return render(request, "admin/help/page.html", context)


def offered():
    return [name for name in PAGES if modules.allows("help_pages", name)]


def link(name):
    return name, PAGES[name]


def help_urls(site):
    """Below ``/admin/help/``, for staff only."""
    return [
        path("help/", site.admin_view(help_index), name="help"),
        path("help/<slug:name>/", site.admin_view(help_page), name="help_page"),
    ]
