"""Find one URL for each kind of page and file: by links, then from the admin's registry and the URL resolver."""

import re
from collections import Counter, defaultdict, deque
from collections.abc import Iterator
from contextlib import suppress
from http import HTTPStatus
from urllib.parse import parse_qs, urljoin, urlsplit

from django.apps import apps
from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpResponse
from django.test import Client
from django.urls import NoReverseMatch, Resolver404, resolve, reverse
from lxml import html

from benchmarks.sweep.tasks import Task
from core import modules
from council.domain.calling.guests import guests_of
from council.domain.calling.links import answer_token
from council.models import Meeting, ProgramYear
from editions.domain.period_addresses import Scope
from editions.domain.periods import quarters
from tests.support.addresses import named_addresses

START_PAGES = ["reports:home", "accounts:home", "admin:index", "admin:badges"]  # timed for every role
SEARCHED = ["search:search", "council:decision_list", "members:firm_list", "admin:find"]
PERIOD_FILES = ["editions:state_pdf", "editions:state_word", "editions:state_slides", "editions:state_picture"]
VARIANTS = ["table", "section", "act", "ending"]  # URL parameters that choose another page, not another row
QUERIES_OF_A_VIEW = 3  # how many different query strings count as kinds of their own
ADMIN_QUERIES = [["q"], ["print"]]  # the others are filters, of which a list has dozens
LINKS = "//a/@href | //link/@href | //img/@src"
OWN_URL = re.compile(r"http://localhost[^\s\"<]*")  # in JSON, feeds and sitemaps


class Crawl:
    """Roles take turns. A kind of page belongs to the first one that can open it."""

    def __init__(self) -> None:
        self.pages: list[Task] = []
        self.found: set[str] = set()
        self.views: Counter[str] = Counter()
        self.post_only: set[str] = set()
        self.parameters: dict[str, dict[str, object]] = defaultdict(dict)  # by namespace, from pages that opened

    def visit(self, role: str, client: Client) -> None:
        seen: set[str] = set()
        starts = [reverse(name) for name in START_PAGES]
        self.found.difference_update(START_PAGES)
        self.follow(role, client, starts, seen)
        self.follow(role, client, [*form_urls(), *invitation_urls(), *registry_urls()], seen)
        self.follow(role, client, list(self.resolver_urls()), seen)

    def follow(self, role: str, client: Client, urls: list[str], seen: set[str]) -> None:
        waiting = deque(urls)
        while waiting:
            url = waiting.popleft()
            kind = None if url in seen else self.new_kind(url)
            seen.add(url)
            if kind is None:
                continue
            response = client.get(url)
            if response.status_code == HTTPStatus.OK:
                self.add(Task(group(url, response), kind, role, url))
            elif response.status_code == HTTPStatus.METHOD_NOT_ALLOWED:
                self.post_only.add(kind)
            waiting.extend(links(url, response))

    def new_kind(self, url: str) -> str | None:
        """None for a kind that is known, a module that is off, and what is not a page of ours."""
        parts = urlsplit(url)
        try:
            match = resolve(parts.path)
        except Resolver404:
            return None
        if not (match.url_name and modules.allows("urls", match.view_name)):
            return None
        variants = [str(match.kwargs[name]) for name in VARIANTS if name in match.kwargs]
        kind = " ".join([match.view_name, *variants])
        names = sorted(parse_qs(parts.query))
        is_filter = match.namespace == "admin" and names not in ADMIN_QUERIES
        if names and not is_filter and "next" not in names:
            if self.views[match.view_name] > QUERIES_OF_A_VIEW:
                return None
            kind += "?" + "&".join(names)
        return None if kind in self.found or kind in self.post_only else kind

    def add(self, page: Task) -> None:
        match = resolve(urlsplit(page.url).path)
        self.pages.append(page)
        self.found.add(page.name)
        self.views[match.view_name] += 1
        for name, value in match.kwargs.items():
            self.parameters[match.namespace].setdefault(name, value)

    def resolver_urls(self) -> Iterator[str]:
        """Each named URL whose parameters a page of its app has shown. The API takes those of every app."""
        current = {"year": ProgramYear.objects.current().year}
        for view, names in named_addresses().items():
            namespace = view.rpartition(":")[0]
            apps_known = self.parameters.values() if namespace.startswith("api") else [self.parameters[namespace]]
            for known in apps_known:
                values = known | current
                if values.keys() >= set(names):
                    with suppress(NoReverseMatch):
                        yield reverse(view, kwargs={name: values[name] for name in names})

    def missed(self) -> list[str]:
        """The named URLs that opened for nobody, without those that only take a POST."""
        named = [view for view in named_addresses() if not view.startswith("unnamed ")]
        return [view for view in named if view not in self.views and view not in self.post_only]


def registry_urls() -> Iterator[str]:
    """Each admin's pages for its newest row."""
    for model in filter(admin.site.is_registered, apps.get_models()):
        newest = QuerySet(model).order_by("pk").values_list("pk", flat=True).last()
        for pattern in admin.site.get_model_admin(model).urls if newest else ():
            if pattern.name and "year" not in pattern.pattern.regex.groupindex:
                with suppress(NoReverseMatch):
                    yield reverse(f"admin:{pattern.name}", args=[newest])


def form_urls() -> Iterator[str]:
    """What only a form leads to: searches, and the files of the latest finished quarter."""
    for view in SEARCHED:
        yield reverse(view, query={"q": "برنامه"})
    years = ProgramYear.objects.exclude(approved_on=None).order_by("year")
    finished = [Scope(year, one.first, one.end) for year in years for one in quarters(year) if one.is_finished]
    for scope in finished[-1:]:
        yield from map(scope.url, PERIOD_FILES)


def invitation_urls() -> Iterator[str]:
    """A member's link to each called meeting, which otherwise only a message holds."""
    for meeting in Meeting.objects.filter(state=Meeting.State.CALLED).order_by("-held_on"):
        for guest in guests_of(meeting)[:1]:
            yield reverse("council:answer", args=[answer_token(meeting, guest)])


def links(url: str, response: HttpResponse) -> list[str]:
    """Those to this portal, without host and fragment."""
    content_type = response.get("Content-Type", "")
    if response.has_header("Location"):
        found = [response["Location"]]
    elif response.status_code != HTTPStatus.OK or response.streaming or not response.content:
        found = []
    elif content_type.startswith("text/html"):
        found = html.fromstring(response.content).xpath(LINKS)
    else:
        found = OWN_URL.findall(response.text) if re.search(r"[/+](json|xml)", content_type) else []
    targets = [urlsplit(urljoin(url, link)) for link in dict.fromkeys(found)]
    own = [one for one in targets if one.hostname == "localhost" or not (one.scheme or one.netloc)]
    unfiltered = [one.path for one in own if one.path.startswith("/admin/")]  # first, as a filter may leave no rows
    return [*unfiltered, *(one._replace(scheme="", netloc="", fragment="").geturl() for one in own)]


def group(url: str, response: HttpResponse) -> str:
    if url.startswith("/api/"):
        return "api"
    if not response.get("Content-Type", "").startswith("text/html"):
        return "file"
    return "admin" if url.startswith("/admin/") else "page"
