"""The dashboards fetch “Coming up” and “Recent activity” after they are shown."""

import pytest
from playwright.sync_api import expect

from filing.services import record_change
from tests.support import build
from tests.support.dashboard_lists import in_days


@pytest.fixture
def work():
    build.action_item(due_on=in_days(3))
    record_change(build.adopted_decision(), by=None, old="proposed", new="adopted")


@pytest.mark.usefixtures("work")
def test_cards_arrive_after_the_page(desk_of):
    page = desk_of("facilitator").page

    expect(page.locator("#coming-up li li")).to_have_count(1)
    expect(page.locator("#recent-activity li")).to_have_count(1)


@pytest.mark.usefixtures("work")
def test_bad_answer_leaves_the_links(desk_of):
    page = desk_of("facilitator").page
    page.add_init_script("window.fetch = () => Promise.reject(new TypeError())")

    page.reload()

    expect(page.locator(".card-links a")).to_have_count(2)


def test_empty_portal_shows_no_box(desk_of):
    page = desk_of("facilitator").page

    expect(page.locator(".dashboard-cards")).to_have_attribute("hidden", "")


@pytest.mark.usefixtures("work")
def test_lists_look_right(look_over, facilitator, council_member):
    build.seat(user=council_member)

    look_over("/admin/coming-up/", "/admin/recent-activity/", user=facilitator)
    look_over("/council/desk/", user=council_member)
