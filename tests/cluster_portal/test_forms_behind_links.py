"""Every form that needs no account, sent with the headers of a browser, which Django's test client leaves out.

A browser sends ``Origin: null`` from a page that allows no referrer, and the portal refuses such a post.
"""

import re
from html import unescape
from urllib.parse import urljoin

import pytest
from django.core.cache import cache
from django.test import Client

from market.services.answers import set_letters
from members.models import Firm
from tests.support.addresses import address, named_addresses
from tests.support.page_forms import Forms
from tests.support.world import make_world
from tests.test_access import read_table

# Behind these links stands no form of their own.
FORMLESS = {
    "council:invitation_comment": "is a form's address",
    "council:invitation_comment_withdraw": "is a button's address",
    "council:invitation_paper": "is a file",
    "members:register_open": "leads to the first empty step",
    "members:register_track": "offers its button to who is signed in",
    "members:register_reopen": "is a button's address",
    "ideas:submit_send": "leads back to the draft while it is empty",
    "ideas:track_answer": "is a form's address",
    "trainings:certificate_check": "shows a certificate",
    "trainings:certificate_pdf": "is a file",
    "trainings:jobs_stop": "says so where none come",
    "trainings:teacher": "leads to a session",
    "trainings:teacher_sheet": "is a file",
    "dues:learner_receipt": "is a file",
    "notices:calendar": "is a file",
    "short_link": "leads to a long one",
    "market:need_letters_start": "says so where letters come already",
}

FORM = re.compile(r"<main.*?<form([^>]*method=.?post[^>]*>)(.*?)</form>", re.DOTALL)
BUTTON = re.compile(r"<button(?![^>]*type=.?button)([^>]*)>")


@pytest.fixture(autouse=True)
def nobody_has_guessed(db):
    cache.clear()


@pytest.fixture
def world(cast):
    """One row of everything, with something left to send behind each link."""
    made = make_world(cast)
    set_letters(firm=Firm.objects.get(tracking_code=made["tracking"]), is_on=True)
    return made | {"ideas:track code": made["ideas:track_answer code"]}


def open_addresses(world):
    """Where a stranger is answered, by name."""
    names = {name for name, (gets, _posts) in read_table().items() if gets[0] == "o"}
    names.add("ideas:track")  # the table has a firm's idea, this world a person's
    return {name: address(name, keys, world) for name, keys in named_addresses().items() if name in names}


def attribute(name, text):
    """What a tag says of itself; None if it does not."""
    found = re.search(rf"""\s{name}=["']?([^"'\s>]*)""", text)
    return found and unescape(found[1])


def form_of(page):
    """The first form that a page offers to send, as its tag and what it holds; None if it offers none."""
    content = b"".join(page) if page.streaming else page.content  # read to its end, a file is closed
    found = FORM.search(content.decode(errors="replace"))
    return found and found.groups()


class Stranger(Client):
    """A browser without an account."""

    def send(self, path):
        """As its first button sends the page's form, empty boxes and all; gives the status of what comes in the end."""
        page = self.get(path, follow=True)
        about, content = form_of(page)
        reader = Forms()
        reader.feed(f"<form>{content}</form>")
        button = BUTTON.search(content)[1]
        if name := attribute("name", button):
            reader.add(name, attribute("value", button) or "")
        target = attribute("formaction", button) or attribute("action", about) or ""
        origin = "null" if page.headers["Referrer-Policy"] == "no-referrer" else "http://testserver"
        address = urljoin(page.request["PATH_INFO"], target)
        return self.post(address, reader.forms[0], headers={"origin": origin}, follow=True).status_code


@pytest.mark.long
def test_every_form_that_needs_no_account_is_taken_from_a_browser(world):
    paths = open_addresses(world)
    pages = {name: path for name, path in paths.items() if form_of(Client().get(path))}
    links = {name for name, keys in named_addresses().items() if {"token", "code"} & set(keys)}
    table = read_table()
    strangers = {name for name in links if table[name][0][0] != "s"}
    assert strangers - set(pages) == set(FORMLESS)

    answers = {}
    for name in sorted(pages, reverse=True):  # «stop» before «mine», whose button would leave it nothing to stop
        answers[name] = Stranger(enforce_csrf_checks=True).send(pages[name])
    assert answers
    assert {name: status for name, status in answers.items() if status not in (200, 422)} == {}
