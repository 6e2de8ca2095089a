"""One person goes through the whole portal: each address is asked once, and every question is put to that answer."""

import logging
import re
from collections import Counter, defaultdict
from contextlib import contextmanager
from copy import copy
from dataclasses import dataclass, field, replace
from http.cookies import SimpleCookie

from django.contrib import messages
from django.contrib.auth.backends import ModelBackend
from django.contrib.sessions.backends.db import SessionStore
from django.db import transaction
from django.template.backends.django import Template
from django.urls import reverse
from django.utils import translation

from accounts.models import User
from tests.support.asked_of import AskedOf, would_reply
from tests.support.dead_ends import DeadEnds
from tests.support.walking import links_of

LETTER = {200: "o", 302: ">", 400: "b", 403: "x", 404: "n", 405: "m", 409: "c", 422: "r"}
MEANS = {
    "o": "answered",
    ">": "sent elsewhere",
    "s": "sent to sign in",
    "x": "forbidden",
    "n": "not found",
    "m": "method not allowed",
    "b": "bad request",
    "r": "refused with its form",
    "c": "told that its subject is closed",
}
OF_ALL_ROLES = 3  # so many questions are put to one address: they are answered alike to whoever may see it
ENOUGH = 3  # so many roles read a page outside the desk; whoever comes after them reads its status, but for staff
OF_THE_PERSON = {"accounts:home"}  # its links lead to what this very person may do
BACK = "_changelist_filters="  # the page of a row that remembers its list
ALIKE = {"403.html", "404.html"}  # once drawn, they are drawn
SEARCHED = "?q=%D8%B2%D9%85%DB%8C%D9%86"  # a word of the confidential decision
FOR_EVERYBODY = {}  # (how, name) of what never looked who asks: its answer to nobody is that to everybody


@dataclass
class Answer:
    """What a visitor meets, with what the portal looked at to answer."""

    path: str
    letter: str
    content: bytes = b""
    is_html: bool = False
    is_streamed: bool = False
    has_policy: bool = False  # Content-Security-Policy
    gives_all_a_cookie: bool = False  # caches may keep it, and it sets one
    has_form: bool = False  # of the desk, for one row
    links: list = field(default_factory=list)  # (path, name) of pages of ours
    looked_who: bool = True
    replies: dict | None = None  # of the person, before the portal decided (``AskedOf``)
    looked_at_parameters: bool = True
    fault: str = ""
    refusal: str = ""  # the error message with which it sends the visitor elsewhere

    @property
    def text(self):
        return self.content.decode() if self.is_html else ""


class Visitor:
    """A person with the test client. Whatever an answer changed is undone, a sign-out too."""

    def __init__(self, client, person, patch):
        client.raise_request_exception = False
        self.person, self.asked_of = None, AskedOf(patch)
        if person:
            client.force_login(person)
            self.person = remember(person, patch)
        self.client, self.cookies = client, {name: one.value for name, one in client.cookies.items()}

    def ask(self, method, path, data=None):
        self.client.cookies = SimpleCookie(self.cookies)
        self.asked_of.begin()
        with transaction.atomic():
            response = getattr(self.client, method)(path, data)
            content = b"".join(response.streaming_content) if response.streaming else response.content
            transaction.set_rollback(True)
        request, session = response.wsgi_request, getattr(response.wsgi_request, "session", None)
        is_html = response.headers.get("Content-Type", "").startswith("text/html")
        replies = self.asked_of.replies
        return Answer(
            path=path,
            letter=letter_of(response),
            content=content,
            is_html=is_html,
            is_streamed=response.streaming,
            has_policy="Content-Security-Policy" in response.headers,
            gives_all_a_cookie="public" in response.headers.get("Cache-Control", "") and bool(response.cookies),
            has_form="adminform" in (getattr(response, "context_data", None) or {}),
            links=links_of(response, content, path),
            looked_who=session is None or (session.accessed if is_html else replies != {}),
            replies=replies,
            looked_at_parameters="GET" in vars(request),
            fault=repr(response.exc_info[1]) if response.status_code >= 500 and response.exc_info else "",
            refusal=refusal_of(response),
        )


def query_links(links):
    """The first public link of each kind: its view and its parameters' names, also those after a second “?”."""
    found = {}
    for path, name in links:
        if "?" in path and not name.startswith("admin:"):
            found.setdefault((name, *re.findall(r"[?&]([^=&]*)", path)), path)
    return list(found.values())


def refusal_of(response):
    said = messages.get_messages(response.wsgi_request) if response.status_code == 302 else []
    return " ".join(str(message) for message in said if message.level == messages.ERROR)


def remember(person, patch):
    """Look up the session, the person and their permissions once, not for each of a thousand addresses."""
    known = User.objects.get(pk=person.pk)
    known.get_all_permissions()
    patch.setattr(ModelBackend, "get_user", lambda _backend, _pk: copy(known))
    look_up, rows = SessionStore._get_session_from_db, {}

    def session_row(store):
        if store.session_key not in rows:
            rows[store.session_key] = look_up(store)
        return rows[store.session_key]

    patch.setattr(SessionStore, "_get_session_from_db", session_row)
    return known


def letter_of(response):
    """One letter for what the visitor meets."""
    doors = (reverse("accounts:login"), reverse("admin:login"))
    if response.status_code == 302 and response.headers["Location"].startswith(doors):
        return "s"
    return LETTER.get(response.status_code, f"[{response.status_code}]")


class Drawing:
    """Drawing is half of what a page costs: it is left out where nobody reads the page (``unread``)."""

    def __init__(self, patch):
        self._draw, self._drawn, self._is_unread = Template.render, set(), False
        self.begin = lambda: None  # called before a page is drawn

        def render(template, context=None, request=None):
            return self.draw(template, context, request)

        patch.setattr(Template, "render", render)
        patch.setattr("django.test.client.store_rendered_templates", lambda *_given, **_named: None)
        patch.setattr(logging.getLogger("django.request"), "disabled", True)  # thousands of refusals, as they should be

    def draw(self, template, context, request):
        """Letters and the boxes of forms are drawn without a request, always."""
        name = template.template.name or ""
        if request is not None and name.endswith(".html"):
            self.begin()
            if self._is_unread or name in self._drawn:
                return ""
            self._drawn |= {name} & ALIKE
        return self._draw(template, context, request)

    @contextmanager
    def unread(self, is_unread):
        self._is_unread = is_unread
        yield
        self._is_unread = False


class Crawl:
    """Everything that one role meets.

    ``letters``: for each name, what GET and an empty POST met; ``wrong``: a sentence for each fault, with the address.
    ``look(name, answer)`` gives what is wrong with an answer, in words.
    """

    alike = defaultdict(list)  # by (method, name): answers that others meet too if they would give the same replies
    drawn_posts = set()  # names whose answer to a POST was drawn for somebody: the roles after it read its status
    drawn_for = defaultdict(set)  # the roles that read a page, by its name, and
    led_to = defaultdict(set)  # where it led them
    filtered = Counter()  # how often somebody opened an address with a question, such as a filter or an order
    followed = set()  # paths of rows and lists beside the table's that somebody opened

    def __init__(self, role, visitor, drawing, look):
        self.role, self.visitor, self.drawing, self.look = role, visitor, drawing, look
        self.letters, self.wrong, self.asked = {}, [], {}
        self._leads, self._waiting = {}, []
        self.dead_ends = DeadEnds(self)
        drawing.begin = visitor.asked_of.end

    def open(self, name, path):
        """Read the address and send it an empty form."""
        self.letters[name] = tuple(self.meet(method, name, path).letter for method in ("get", "post"))

    def meet(self, method, name, path):
        if (method, name) in FOR_EVERYBODY:
            answer = FOR_EVERYBODY[method, name]
        else:
            is_unread = name in self.drawn_posts if method == "post" else self.is_known(name)
            answer = self.known_answer(method, name, is_unread=is_unread)
            if answer is None:
                with self.drawing.unread(is_unread):
                    answer = self.visitor.ask(method, path)
                if answer.replies is not None:
                    self.alike[method, name].append(answer)
            if method == "post" and answer.letter in "or":
                self.drawn_posts.add(name)
            if method == "get":
                self.read(name, answer)
            elif answer.fault:
                self.wrong.append(f"{self.role}, POST {path} ({name}): the portal failed with {answer.fault}")
            self.keep(method, name, answer)
        if method == "get":
            self._note_links(name, answer)
        return answer

    def known_answer(self, method, name, *, is_unread):
        """That to somebody of whom the portal knew the same, where nobody reads the frame around it."""
        person = self.visitor.person
        found = [answer for answer in self.alike[method, name] if is_unread or method == "post" or not answer.is_html]
        same = next((answer for answer in found if person and would_reply(person, answer.replies)), None)
        return same and replace(same, links=[])

    def is_known(self, name):
        """Whether enough roles have read this page. Staff reads it all the same: public pages show them more."""
        if name.startswith("admin:") or name in OF_THE_PERSON or self.role == "staff":
            return False
        return len(self.drawn_for[name]) >= ENOUGH

    def _note_links(self, name, answer):
        """Where a page led those who read it, it leads whoever comes after them too."""
        leads = self._leads.setdefault(name, set())
        leads.update(linked for _path, linked in answer.links)
        if answer.letter == "o":
            leads |= self.led_to[name] if self.is_known(name) else set()
            self.led_to[name] |= leads
            self.drawn_for[name].add(self.role)

    def keep(self, how, name, answer):
        """What never looked who asks is not asked again by the others."""
        answer.content = b""
        if self.role == "anonymous" and not answer.looked_who:
            FOR_EVERYBODY[how, name] = answer

    def read(self, name, answer):
        self.asked[answer.path] = answer
        self.dead_ends.note(name, answer)
        self._waiting += [(path, linked, answer.path) for path, linked in answer.links]
        self.wrong += [f"{self.role} at {answer.path} ({name}): {fault}" for fault in self.look(name, answer)]

    def follow(self, further):
        """Open what the pages link to besides: so many other rows behind one name, and so many filtered lists.

        First those that no other role has opened yet, so that all roles together see many.
        """
        opened = Counter()
        while self._waiting:
            steps, self._waiting = sorted(self._waiting, key=lambda step: step[0] in self.followed), []
            for path, name, page in steps:
                kind = name, "?" in path
                is_known = path in self.asked or (self.role != "anonymous" and ("get", name) in FOR_EVERYBODY)
                is_back = BACK in path
                is_asked_enough = "?" in path and self.filtered[name, is_back] >= (1 if is_back else OF_ALL_ROLES)
                if not is_known and not is_asked_enough and opened[kind] < further:
                    opened[kind] += 1
                    self.filtered[name, is_back] += "?" in path
                    self._go(name, path, page)

    def _go(self, name, path, page):
        self.followed.add(path)
        answer = self.visitor.ask("get", path)
        self.read(name, answer)
        self._note_links(name, answer)
        answer.content = b""
        if answer.letter == "n":
            self.wrong.append(f"{self.role} at {page}: the link to {path} leads nowhere")

    def follow_queries(self):
        """Open each kind of public link with a query, and from that page one link of each kind that has a query too.

        A link that is built on the page's own address can only go wrong at the second step.
        """
        first = query_links(link for answer in self.asked.values() if answer.letter == "o" for link in answer.links)
        assert first
        for page in first:
            for path in query_links(self._ask_once(page).links):
                letter = self._ask_once(path).letter
                if letter not in ("o", ">", "s"):
                    self.wrong.append(f"{self.role} at {page}: the link to {path} fails: {MEANS.get(letter, letter)}")

    def _ask_once(self, path):
        if path not in self.asked:
            self.asked[path] = replace(self.visitor.ask("get", path), content=b"")
        return self.asked[path]

    def reached(self):
        """Names of the addresses to which links lead from the first page."""
        found, waiting = {"reports:home"}, ["reports:home"]
        while waiting:
            new = self._leads.get(waiting.pop(), set()) - found
            found |= new
            waiting += new
        return found

    def read_in(self, language, name, path):
        """The page in this language, and once more with something searched for where it heeds what is asked."""
        for query in ("", SEARCHED):
            answer = FOR_EVERYBODY.get((language + query, name)) or self.asked.get(path + query)
            if answer is None:
                with translation.override(language):
                    answer = self.visitor.ask("get", path + query)
                self.read(name, answer)
                self.keep(language + query, name, answer)
            if not answer.looked_at_parameters:
                return
