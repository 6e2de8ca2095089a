"""A council member with a second role gets the admin's tasks after her dashboard is shown."""

import pytest
from django.test import Client
from playwright.sync_api import expect

from accounts.registries import waiting
from tests.support import build
from tests.support.dashboard_lists import in_days

URL = "/en/council/desk/"


@pytest.fixture
def page(visit, facilitator):
    build.seat(user=facilitator)
    browser = visit()
    browser.sign_in(Client(), facilitator)
    return browser.page


def test_tasks_arrive_after_the_page(page):
    build.action_item(due_on=in_days(-1))

    page.goto(URL)

    expect(page.locator("#ballots li")).to_contain_text("Overdue action items")
    expect(page.locator("#h-ballots")).to_have_text("Awaiting you 1")


def test_no_task_leaves_no_list(page, monkeypatch):
    monkeypatch.setattr(waiting, "items_for", lambda *_arguments, **_options: [])

    page.goto(URL)

    expect(page.locator("#h-ballots")).to_have_text("Nothing pending")
    expect(page.locator("#ballots ul")).to_have_count(0)


def test_bad_answer_leaves_the_link(page):
    page.add_init_script("window.fetch = () => Promise.reject(new TypeError())")

    page.goto(URL)

    expect(page.locator("#ballots a")).to_have_attribute("href", "/en/admin/")
