"""The menu as one request sees it: the pages its user may open, and where the request is among them."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property

from django.http import HttpRequest
from django.urls import reverse

from accounts.waiting import Kind, WaitingItem
from cluster_portal.menu.items import Entry, Group, Page, Text
from cluster_portal.menu.shared_pages import parent_view
from cluster_portal.menu.table import GROUPS
from persian.numbers import number


@dataclass(eq=False)
class Tab:
    page: Page

    @cached_property
    def url(self) -> str:
        return reverse(self.page.view)

    @property
    def title(self) -> Text:
        return self.page.title


@dataclass(eq=False)
class Link:
    """An entry of the sidebar; ``key`` identifies its badge."""

    title: Text
    key: str
    tabs: list[Tab]

    @property
    def url(self) -> str:
        return self.tabs[0].url


@dataclass(eq=False)
class Section:
    title: Text
    key: str
    links: list[Link]


@dataclass(frozen=True)
class Place:
    section: Section
    link: Link
    tab: Tab


class Menu:
    """The variable ``menu`` of admin templates. It makes no query once the user's permissions are loaded."""

    def __init__(self, request: HttpRequest) -> None:
        self.request = request

    @cached_property
    def sections(self) -> list[Section]:
        return [section for section in map(self._section, GROUPS) if section.links]

    @cached_property
    def places(self) -> list[Place]:
        return [Place(section, link, tab) for section in self.sections for link in section.links for tab in link.tabs]

    @cached_property
    def here(self) -> Place | None:
        """The menu page that this request shows, or is below."""
        if parent := parent_view(self.request):
            return next((place for place in self.places if place.tab.page.view == parent), None)
        return self._named or self.place_of(self.request.path)

    @property
    def is_on_page(self) -> bool:
        """Whether the request shows a menu page itself, and not one of its records."""
        return self._named is not None

    @property
    def tabs(self) -> list[Tab]:
        tabs = self._named.link.tabs if self._named else []
        return tabs if len(tabs) > 1 else []

    @property
    def first_step(self) -> Tab | None:
        """Where the rows of an empty secondary list come from: the first tab of its entry."""
        first = self.here.link.tabs[0] if self.here else None
        return first if self.here and first is not self.here.tab else None

    def place_of(self, url: str) -> Place | None:
        below = [place for place in self.places if url.startswith(place.tab.url)]
        return max(below, key=lambda place: len(place.tab.url), default=None)

    def badges(self, items: Iterable[WaitingItem]) -> dict[str, str]:
        """How many replies are awaited, by the key of the link and of the section that each queue belongs to."""
        counts: Counter[str] = Counter()
        for item in items:
            if item.kind == Kind.PERSON and item.count and (place := self.place_of(item.url)):
                counts.update({place.link.key: item.count, place.section.key: item.count})
        return {key: number(count) for key, count in counts.items()}

    @cached_property
    def _named(self) -> Place | None:
        name = self.request.resolver_match.view_name if self.request.resolver_match else ""
        return next((place for place in self.places if name in (place.tab.page.view, *place.tab.page.also)), None)

    def _section(self, group: Group) -> Section:
        return Section(group.title, group.icon, [link for link in map(self._link, group.entries) if link.tabs])

    def _link(self, entry: Entry) -> Link:
        """An entry that is named after a page the user cannot open takes the name of the first one they can."""
        tabs = [Tab(page) for page in entry.pages if page.is_open_to(self.request)]
        is_renamed = tabs and entry.title is entry.pages[0].title
        return Link(tabs[0].title if is_renamed else entry.title, entry.pages[0].view, tabs)
