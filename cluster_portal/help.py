"""The admin's help: short guides in both languages. A page's Help link opens the guide about it."""

from django.http import Http404
from django.shortcuts import render
from django.urls import path
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core import governance, modules
from core.admin.pages import frame
from core.governance import gettext_lazy
from filing import data_checks

SECTIONS = [
    (
        gettext_lazy("Getting started"),
        {
            "setup": gettext_lazy("Setup guide"),
            "late": gettext_lazy("Entering earlier years"),
            "returning": gettext_lazy("Catching up, or new to the job"),
            "navigation": gettext_lazy("Finding your way around"),
            "roles": gettext_lazy("Who does what"),
            "year": gettext_lazy("The annual cycle"),
        },
    ),
    (
        gettext_lazy("Action plans"),
        {
            "planning": gettext_lazy("Planning a year"),
            "figures": gettext_lazy("Planned, reported, verified"),
            "changes": gettext_lazy("Editing and stopping plans"),
            "recording": gettext_lazy("Recording monthly progress"),
            "verifying": gettext_lazy("Verification and visits"),
            "money": gettext_lazy("Budget and payments"),
            "ideas": gettext_lazy("From an idea to a plan"),
        },
    ),
    (
        gettext_lazy("Meetings and decisions"),
        {
            "seats": gettext_lazy("Seats and institutions"),
            "calling": gettext_lazy("Calling a meeting"),
            "comments": gettext_lazy("Proposals and members’ comments"),
            "meeting": gettext_lazy("Running a meeting on one screen"),
            "decisions": gettext_lazy("Decisions, quorum and votes"),
            "minutes": gettext_lazy("Minutes, corrections and action items"),
            "slips": gettext_lazy("Revoking and correcting"),
        },
    ),
    (
        gettext_lazy("Members"),
        {
            "applications": gettext_lazy("Reviewing an application"),
            "members": gettext_lazy("Adding, editing and merging members"),
            "visits": gettext_lazy("Visits and gatherings"),
            "networks": gettext_lazy("Networks"),
            "surveys": gettext_lazy("The annual survey"),
            "dues": gettext_lazy("Dues and course fees"),
        },
    ),
    (
        gettext_lazy("Services and communication"),
        {
            "courses": gettext_lazy("Running a course"),
            "jobs": gettext_lazy("Jobs and internships"),
            "market": gettext_lazy("Market gaps, outside purchases and requests"),
            "news": gettext_lazy("News and site pages"),
            "messages": gettext_lazy("Messages and the outbox"),
        },
    ),
    (
        gettext_lazy("Reports and closing"),
        {
            "periods": gettext_lazy("Quarterly reports, slides and pictures"),
            "closing": gettext_lazy("The new year and closing a year"),
            "edition": gettext_lazy("Finalising and publishing the annual report"),
            "publishing": gettext_lazy("Letting others see the portal"),
            "handover": gettext_lazy("Handover to the network"),
            "ending": gettext_lazy("Ending the programme"),
        },
    ),
    (
        gettext_lazy("Settings"),
        {
            "settings": gettext_lazy("Cluster profile and categories"),
            "users": gettext_lazy("Users and signing in"),
            "leaving": gettext_lazy("When someone leaves"),
            "backups": gettext_lazy("Backups and a new computer"),
            "status": gettext_lazy("System status and the audit log"),
        },
    ),
]
PAGES = {name: title for _heading, pages in SECTIONS for name, title in pages.items()}


@require_safe
def help_index(request):
    """The list of the pages."""
    names = offered()
    sections = [(heading, [link(name) for name in pages if name in names]) for heading, pages in SECTIONS]
    return render(request, "admin/help/index.html", frame(request, title=_("Help"), sections=sections))


@require_safe
def help_page(request, name):
    """One page in the reader's language, with the ones before and after it."""
    if name not in PAGES:
        raise Http404
    modules.require("help_pages", name)
    names = offered()
    governing = governance.active()
    place = names.index(name)
    context = frame(
        request,
        title=PAGES[name],
        is_setup_guide=name == "setup",
        is_roles_guide=name == "roles",
        may_review_records=bool(data_checks.checks_for(request.user)),
        is_renamed=bool(governing.body or governing.verifier),
        body=template_of(name),
        previous=link(names[place - 1]) if place else None,
        following=link(names[place + 1]) if place + 1 < len(names) else None,
    )
    return render(request, "admin/help/page.html", context)


def offered():
    return [name for name in PAGES if modules.allows("help_pages", name)]


def template_of(name: str) -> str:
    return f"admin/help/{get_language()}/{name}.html"


def link(name):
    return name, PAGES[name]


def help_urls(site):
    """Below ``/admin/help/``, for staff only."""
    return [
        path("help/", site.admin_view(help_index), name="help"),
        path("help/<slug:name>/", site.admin_view(help_page), name="help_page"),
    ]
