"""The entries of the public menu and footer."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from cluster_portal.menu_urls import menu_url
from cluster_portal.site_content import SiteContent
from core import governance, modules, static_copy
from core.governance import pgettext_lazy


@dataclass(frozen=True)
class Entry:
    """``area``: the value of a page's ``room`` variable that makes this entry the current one.

    ``label_without``: pairs of a module's key and the label to use while that module is off.
    ``content``: the key of ``SiteContent`` without which the entry is left out, or gives way to ``instead``.
    """

    label: Promise | str
    url_name: str
    area: str = ""
    label_without: tuple[tuple[str, Promise | str], ...] = ()
    content: str = ""
    instead: Entry | None = None


@dataclass(frozen=True)
class Link:
    label: str
    url: str
    area: str


PROGRESS = Entry(_("Progress"), "reports:progress_index", "progress", content="progress")
MENU = (
    PROGRESS,
    Entry(pgettext_lazy("menu", "Results"), "reports:results", "results", content="results"),
    Entry(
        pgettext_lazy("menu", "Requests and tenders"),
        "market:board",
        "market",
        (("tenders", _("Buyer requests")),),
        content="market",
        instead=Entry(_("Post a request"), "market:buyer_account", "market"),
    ),
    Entry(
        _("Members"),
        "members:firm_list",
        "members",
        content="members",
        instead=Entry(_("Join the cluster"), "members:register_start", "members"),
    ),
    Entry(
        pgettext_lazy("menu", "Courses and jobs"),
        "trainings:course_list",
        "trainings",
        (("jobs", _("Courses")),),
        content="courses",
    ),
    Entry(pgettext_lazy("menu", "Council"), "council:composition", "council", content="council"),
    Entry(_("News"), "reports:news_list", "news", content="news"),
)
FOOTER = (
    Entry(_("About the cluster"), "council:about"),
    Entry(_("Decisions"), "council:decision_list", content="decisions"),
    Entry(_("Meetings"), "council:meeting_list", content="meetings"),
    Entry(_("Ideas"), "ideas:idea_list", content="ideas"),
    Entry(pgettext_lazy("menu", "Handover"), "handover:scorecard", content="handover"),
    Entry(_("Jobs and internships"), "trainings:job_list", content="jobs"),
    Entry(_("My courses"), "trainings:mine", content="my_courses"),
    Entry(_("Membership dues"), "dues:totals", content="dues"),
    Entry(_("Open data"), "opendata:data_index"),
    Entry(_("Contact us"), "council:contact", content="contact"),
    Entry(_("Privacy"), "council:privacy"),
    Entry(_("Accessibility"), "council:accessibility"),
)


def links(entries: Iterable[Entry], current_year: int | None = None, content: SiteContent | None = None) -> list[Link]:
    """The entries in the active language. “Progress” opens the current year, or the list of years without one."""
    filled = [one if content is None or not one.content or content[one.content] else one.instead for one in entries]
    shown = [entry for entry in filled if entry and modules.allows("urls", entry.url_name)]
    with governance.as_of():  # today's names, also around a page about an earlier day
        found = [Link(label_of(entry), url_of(entry, current_year), entry.area) for entry in shown]
    return [link for link in found if static_copy.is_reachable(link.url)]


def label_of(entry: Entry) -> str:
    return str(next((label for key, label in entry.label_without if not modules.is_on(key)), entry.label))


def url_of(entry: Entry, current_year: int | None) -> str:
    if entry is PROGRESS and current_year:
        return reverse("reports:year_detail", args=[current_year])
    return menu_url(entry.url_name)
