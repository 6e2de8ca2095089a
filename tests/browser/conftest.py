"""A real browser that forgives nothing: a console error or a refused resource fails the test.

So does a call to another host: each page has a policy that allows none (``tests/support/page_faults.py``).
To hear of every request itself takes longer than to make it.
"""

import os
from contextlib import suppress
from pathlib import Path

import pytest
from django.contrib.staticfiles import handlers
from django.test import Client
from django.urls import set_script_prefix
from playwright.sync_api import TimeoutError as TookTooLong
from playwright.sync_api import sync_playwright
from pytest_django.live_server_helper import LiveServer

from actionplans.domain.progress.facts_kept import KeptFacts
from tests.browser.asking_axe import ask_axe
from tests.browser.counting import Hand
from tests.browser.looking import STICKS_OUT, Looking
from tests.browser.serving import KeptFiles
from tests.browser.starting import start

COARSE = 1 / 8  # a dot for 64: nobody looks at the picture, and all of it lies where it would lie otherwise
WIDE = {"width": 1280, "height": 900}


def pytest_collection_modifyitems(items):
    """Everything in this folder is a browser test and meets a database that others see."""
    here = Path(__file__).parent
    for item in items:
        if here in item.path.parents:
            item.add_marker(pytest.mark.browser)
            item.add_marker(pytest.mark.django_db(transaction=True))


@pytest.fixture(scope="session", autouse=True)
def _orm_beside_playwright():
    """Playwright's loop runs in this thread, so Django thinks that the ORM is called from async code."""
    os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "1"
    yield
    del os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"]


@pytest.fixture(autouse=True)
def _own_figures_cache(monkeypatch):
    """A page's background request can outlast its test, and cache what it read while the database was reset."""
    cache = KeptFacts()
    monkeypatch.setattr("actionplans.domain.progress.figures.KEPT", cache)
    monkeypatch.setattr("reports.domain.reading.plan_years.KEPT", cache)


@pytest.fixture(scope="session")
def chromium():
    with sync_playwright() as playwright:
        browser = start(playwright)
        yield browser
        browser.close()


class Contexts:
    """The browser's contexts, kept from test to test: a new one costs a process, and everything is cold in it.

    Each test gets one without cookies and storage, and opens pages of its own in it. The first page stays
    open, so that the process does.
    """

    def __init__(self, browser, base):
        self.browser, self.base, self.idle = browser, base, {}

    def take(self, options):
        idle = self.idle.get(key_of(options))
        context = idle.pop() if idle else self.new(options)
        if not context.pages:
            first = context.new_page()
            first.goto("/accounts/login/")
            first.evaluate("document.body.inert = true")  # a caret that blinks is drawn for as long as the run lasts
        session = context.new_cdp_session(context.pages[0])
        session.send("Storage.clearDataForOrigin", {"origin": self.base, "storageTypes": "all"})
        session.detach()
        context.clear_cookies()
        return context

    def new(self, options):
        always = {"base_url": self.base, "reduced_motion": "reduce", "device_scale_factor": COARSE, "viewport": WIDE}
        context = self.browser.new_context(**always, **options)
        context.add_init_script(TELL_OF_CSP)
        return context

    def give_back(self, context, options):
        """Without ``options`` nobody gets it again."""
        if options is None:
            context.close()
            return
        for page in context.pages[1:]:
            close(page)
        self.idle.setdefault(key_of(options), []).append(context)


def close(page):
    """Close a page that may be on its way to another: Chromium forgets an order to close that comes just then
    (crbug.com/536385539), and Playwright's own ``close`` waits for ever. So it is told again.
    """
    for _ in range(60):
        with suppress(TookTooLong), page.expect_event("close", timeout=500):
            page.close(run_before_unload=True)
        if page.is_closed():
            return
    pytest.fail(f"{page.url} does not close.")


def key_of(options):
    return repr(sorted(options.items()))


class Visit:
    """One person's browser: ``page`` is Playwright's, ``problems`` is what the browser complained of."""

    def __init__(self, contexts, options, *, width, height, dark, once):
        self.contexts, self.options, self.base, self.once = contexts, options, contexts.base, once
        self.problems, self.expected, self.is_open = [], [], True
        self.context = contexts.new(options) if once else contexts.take(options)
        self._listeners = {
            "console": self._console,
            "weberror": lambda error: self.problems.append(f"script: {error.error}"),
        }
        for event, listener in self._listeners.items():
            self.context.on(event, listener)
        self.page = self.context.new_page()
        if (size := {"width": width, "height": height}) != WIDE:
            self.page.set_viewport_size(size)
        if dark:
            self.page.emulate_media(color_scheme="dark")

    def sign_in(self, client, user):
        """Carry a signed-in session of the test client into the browser."""
        client.force_login(user)
        cookie = client.cookies["sessionid"]
        self.context.add_cookies([{"name": "sessionid", "value": cookie.value, "url": self.base}])

    def forgive(self, text):
        """A complaint that this test means to provoke, such as the browser's own line about a 404."""
        self.expected.append(text)

    def finish(self):
        """Close the pages; gives what the browser complained of."""
        if self.is_open:
            self.is_open = False
            self.contexts.give_back(self.context, None if self.once else self.options)
            for event, listener in self._listeners.items():
                self.context.remove_listener(event, listener)
        return self.take_problems()

    def take_problems(self):
        """What the browser complained of since the last time, and nobody meant to provoke."""
        taken, self.problems[:] = list(self.problems), []
        return [line for line in taken if not any(text in line for text in self.expected)]

    def _console(self, message):
        if message.type in {"error", "warning"}:
            self.problems.append(f"console {message.type}: {message.text}")


@pytest.fixture(scope="session")
def live_server():
    """The portal as a browser meets it: see ``serving.py``."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(handlers, "StaticFilesHandler", KeptFiles)
        server = LiveServer("localhost")
    yield server
    server.stop()


@pytest.fixture(scope="session")
def contexts(chromium, live_server):
    return Contexts(chromium, live_server.url)


@pytest.fixture
def visit(contexts):
    """``visit(width=360, dark=True)`` opens a browser on the live portal; at the end none may have complained.

    With ``once`` it is new and thrown away afterwards: for what cannot be taken back, such as a clock that was set, and
    for pages whose process has to end with them.
    """
    visits = []

    def open_browser(width=1280, height=900, *, dark=False, script=True, language="fa-IR", once=False, **options):
        options |= {"java_script_enabled": script, "locale": language, "timezone_id": "Asia/Tehran"}
        visits.append(Visit(contexts, options, width=width, height=height, dark=dark, once=once))
        return visits[-1]

    yield open_browser
    set_script_prefix("/")
    assert [line for one in visits for line in one.finish()] == []


@pytest.fixture
def page(visit):
    """A page at 1280 px in Persian."""
    return visit().page


@pytest.fixture
def axe():
    """``axe(page)`` gives what axe-core finds; an empty list is the only good answer."""
    return ask_axe


@pytest.fixture
def no_horizontal_scroll():
    """``no_horizontal_scroll(page)`` fails with the elements that stick out to the side."""

    def run(page):
        assert page.evaluate(STICKS_OUT) == []

    return run


@pytest.fixture
def look_over(visit):
    """``look_over("/progress/", user=None)``: these pages in both languages and all widths; at the end of the test it
    fails with everything that was wrong.
    """
    looking = Looking(visit)
    yield looking
    if looking.faults:
        pytest.fail("\n".join(looking.faults), pytrace=False)


TELL_OF_CSP = """addEventListener('securitypolicyviolation',
    event => console.error('CSP: ' + event.violatedDirective + ' ' + event.blockedURI))"""


@pytest.fixture
def desk_of(visit, person_in):
    """``desk_of("facilitator")``: that person's hand, at the first page after signing in."""

    def open_desk(role):
        browser = visit()
        browser.sign_in(Client(), person_in(role))
        browser.page.goto("/admin/")
        return Hand(browser.page)

    return open_desk
