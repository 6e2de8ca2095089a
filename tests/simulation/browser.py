"""A test client that reads pages and submits their forms as a person would. Any server error fails the simulation."""

import zipfile
from copy import deepcopy
from functools import cached_property
from io import BytesIO
from urllib.parse import urljoin, urlsplit

from django.conf import settings
from django.contrib.sessions.models import Session
from django.test import Client
from django.utils import timezone, translation
from lxml import html

from tests.council.pdf_text import text_of

ERRORS = (
    "//*[contains(@class, 'error') and not(contains(@class, 'form-row'))]"
    " | //*[@class='err']"
    " | //*[contains(@class, 'messages')]/*[contains(@class, 'notice--bad')] | //*[contains(@class, 'notice bad')]"
)


class RefusedError(Exception):
    """The portal declined a request and said why. That is counted, and is no failure."""


class Browser:
    """One person's browser, or a visitor's. The person signs in again when their session has expired."""

    def __init__(self, user, before_request):
        self.user, self.before_request = user, before_request
        self.client = Client()

    def get(self, url, data=None, **headers):
        return self.request("get", url, data, **headers)

    def open(self, url, data=None):
        """A page that must open."""
        page = self.get(url, data)
        assert page.status == 200, f"{url} answers {page.status} to {self.user or 'a visitor'}: {page.text[:300]}"
        return page

    def post(self, url, data=None, **headers):
        return self.request("post", url, data or {}, **headers)

    def request(self, method, url, data, follow=True, **headers):
        self.before_request()
        self.sign_in()
        url = url.removeprefix(settings.SITE_URL).partition("#")[0]
        with translation.override(translation.get_language()):  # a request leaves its own language active
            response = getattr(self.client, method)(url, data, **headers)
        assert response.status_code < 500, f"{method.upper()} {url} answers {response.status_code}"
        if follow and response.status_code in {301, 302, 303}:
            target = urljoin(url, response["Location"]).removeprefix(settings.SITE_URL)
            if not urlsplit(target).netloc:
                page = self.get(target)
                page.was_redirected = True
                return page
        return Page(self, url, response)

    def sign_in(self):
        if self.user is None:
            return
        cookie = self.client.cookies.get(settings.SESSION_COOKIE_NAME)
        if cookie and Session.objects.filter(pk=cookie.value, expire_date__gt=timezone.now()).exists():
            return
        self.client.cookies.pop(settings.SESSION_COOKIE_NAME, None)
        if user := type(self.user).objects.filter(pk=self.user.pk, is_active=True).first():
            self.client.force_login(user)


class Page:
    """A response after all redirects."""

    def __init__(self, browser, url, response):
        self.browser, self.url, self.response, self.status = browser, url, response, response.status_code
        self.content = response.getvalue()
        self.is_html = "html" in response.get("Content-Type", "") and bool(self.content.strip())
        self.was_redirected = False

    @cached_property
    def tree(self):
        return html.document_fromstring(self.content.decode() if self.is_html else "<html></html>")

    @cached_property
    def source(self):
        """All that a reader can find in it: markup, the text of a PDF, or each part of a Word, Excel or ZIP file."""
        return readable(self.content)

    @cached_property
    def text(self):
        if not self.is_html:
            return self.source
        return words_of(next(iter(self.tree.xpath("//main")), self.tree))

    @cached_property
    def links(self):
        """The addresses within the portal that it links to, in order, each once."""
        found = (urljoin(self.url, href).removeprefix(settings.SITE_URL) for href in self.tree.xpath("//a/@href"))
        return list(dict.fromkeys(url.partition("#")[0] for url in found if url.startswith("/")))

    @cached_property
    def errors(self):
        return list(dict.fromkeys(text for element in self.tree.xpath(ERRORS) if (text := words_of(element))))

    @cached_property
    def forms(self):
        return [Form(self, with_outside_controls(element)) for element in self.tree.forms]

    def json(self):
        return self.response.json()

    def find_form(self, field=None, *, action=None, button=None):
        """The first form with that field, part of an address, or button (its name, or name and value); else None."""
        for form in self.forms:
            if field and field not in form.names:
                continue
            if action and action not in form.action:
                continue
            if button is None or any(button in (pair, pair[0]) for pair in form.buttons):
                return form
        return None

    def form(self, field=None, *, action=None, button=None):
        form = self.find_form(field, action=action, button=button)
        assert form, f"{self.url} ({self.status}) has no form with {field or action or button}: {self.text[:300]}"
        return form

    def accepted(self, *, may_warn=False):
        """This page, unless it reports a refusal. ``may_warn``: the step expects a warning that it then overrides."""
        if self.status >= 400 or self.errors:
            raise RefusedError("; ".join(self.errors) or f"{self.status} {self.text[:200]}")
        # An error of the whole form appears only in the summary, and some admin pages send it with status 200.
        summary = self.tree.xpath("//*[@id='errors']")
        if summary and not self.was_redirected and not may_warn:
            raise RefusedError(words_of(summary[0]))
        return self


class Form:
    def __init__(self, page, element):
        self.page, self.method = page, element.method.lower()
        self.action = urljoin(page.url, element.get("action") or "")
        self.names = {field.name for field in element.inputs if field.name}
        self.ticks = {box.name: box.get("value", "on") for box in element.xpath(".//input[@type='checkbox']")}
        self.values = {}
        for name, value in element.form_values():
            self.values.setdefault(name, []).append(value.removeprefix("\n"))
        buttons = element.xpath(".//button[not(@type) or @type='submit'] | .//input[@type='submit']")
        self.buttons = [(one.get("name"), one.get("value", "")) for one in buttons if one.get("disabled") is None]

    def submit(self, values=None, *, twice=False):
        """Send it as it stands, with ``values`` on top; None clears a field. ``twice`` is a double click.

        "on" ticks a box. If the form has no such box and the reply asks for it, the reply is ticked and sent too.
        """
        values = values or {}
        to_tick = [name for name, value in values.items() if value == "on"]
        page = self.send(values | {name: self.ticks[name] for name in to_tick if name in self.ticks}, twice=twice)
        for name in to_tick:
            if name not in self.ticks and not page.was_redirected and (reply := page.find_form(name)):
                return reply.submit(values, twice=twice) if name in reply.ticks else page
        return page

    def send(self, values, *, twice):
        data = {name: value for name, value in (self.values | values).items() if value is not None}
        if twice:
            self.page.browser.request(self.method, self.action, data, follow=False)
            for file in (value for value in data.values() if hasattr(value, "seek")):
                file.seek(0)
        return self.page.browser.request(self.method, self.action, data)


def with_outside_controls(form):
    """A control elsewhere on the page may name its form."""
    outside = form.xpath("//*[@form=$id][not(ancestor::form[@id=$id])]", id=form.get("id", ""))
    if not outside:
        return form
    whole = deepcopy(form)
    whole.extend(map(deepcopy, outside))
    return whole


def words_of(element):
    return " ".join(" ".join(element.xpath(".//text()[not(ancestor::script)]")).split())


def readable(content):
    if content.startswith(b"%PDF"):
        return text_of(content) + content.decode(errors="ignore")
    if content.startswith(b"PK"):
        with zipfile.ZipFile(BytesIO(content)) as archive:
            return "\n".join(readable(archive.read(name)) for name in archive.namelist())
    return content.decode(errors="ignore")
