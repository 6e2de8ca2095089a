"""Admin lists in a browser."""

import pytest
from playwright.sync_api import expect

from tests.market import build_needs
from tests.members.build_firms import firm
from tests.support import build

pytestmark = pytest.mark.release
MEMBERS = "/admin/members/firm/"


def test_members_pages_pass_axe(look_over, staff):
    member = firm(state="suspended", contact_person="رضا", contact_phone="09161234567")
    firm("Karun")
    empty = f"{MEMBERS}?tab=former&size__exact=small"
    look_over(MEMBERS, empty, f"{MEMBERS}{member.pk}/change/", user=staff)


def test_phone_drops_columns(visit, client, staff, long_lists):
    firm()
    browser = visit(360, 800)
    browser.sign_in(client, staff)
    browser.page.goto(f"/en{MEMBERS}?tab=all")
    expect(browser.page.get_by_role("columnheader")).to_have_text(["Name", "Status"])
    expect(browser.page.locator(".list-tabs [aria-current]")).to_be_in_viewport()


def test_long_search_result_fits_a_phone(visit, client, staff):
    build.funding(build.plan(title="Skills and training for the staff of member firms in the province"))
    browser = visit(360, 800)
    browser.sign_in(client, staff)
    browser.page.goto("/en/admin/find/?q=Skills")
    assert browser.page.evaluate("document.documentElement.scrollWidth") == 360


def test_selection_shows_bulk_actions(desk_of):
    build.plan()
    page = desk_of("facilitator").page
    page.goto("/en/admin/actionplans/actionplan/")
    expect(page.locator(".actions")).to_be_hidden()
    page.locator(".action-select").check()
    expect(page.get_by_text("1 of 1 selected")).to_be_visible()


def test_refusal_is_visible_without_script(visit, client, staff):
    browser = visit(360, 640, script=False)
    browser.forgive("422")
    browser.sign_in(client, staff)
    browser.page.goto(f"/en/market/needs/mine/{build_needs.need('closed').number}/")
    browser.page.get_by_role("button", name="Record the outcome").click()
    browser.page.wait_for_load_state("networkidle")
    assert browser.page.locator("#errors").bounding_box()["y"] < 400
