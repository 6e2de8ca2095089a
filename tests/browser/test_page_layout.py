"""Pasted links, anchors and form bars in a browser."""

import pytest
from playwright.sync_api import expect

from tests.members import build_firms
from tests.reports.build_year import small_year
from tests.support import build

LINK = "https://example.org/" + "a1b2c3d4e5" * 12
PLAN = "/en/progress/1403/plans/1/"


@pytest.mark.parametrize(("width", "media"), [(360, "screen"), (1280, "screen"), (720, "print")])
def test_pasted_link_wraps(visit, client, staff, no_horizontal_scroll, width, media):
    build.cluster()
    plan = build.plan(1, title=LINK, objective=LINK)
    build.approve(build.activity(plan, title=LINK).plan)
    firm = build_firms.firm(LINK, about=LINK)
    build_firms.representative(firm, staff)
    browser = visit(width)
    browser.sign_in(client, staff)
    browser.page.emulate_media(media=media)
    admin = [f"/admin/actionplans/actionplan/{plan.pk}/change/", "/admin/members/firm/"]

    for url in (PLAN, f"{PLAN}history/", "/progress/1403/plans/", build_firms.account_url(firm), *admin):
        browser.page.goto(url)
        expect(browser.page.locator("body")).to_contain_text(LINK)
        no_horizontal_scroll(browser.page)


@pytest.mark.parametrize(
    ("url", "selector", "width"),
    [
        ("/en/admin/actionplans/payment/", "td.field-shown_amount", 360),
        ("/en/open-data/", ".dict__files bdi", 800),
        (f"{PLAN}history/", ".keep tbody th", 360),
    ],
)
def test_short_cells_keep_their_width(visit, client, facilitator, url, selector, width):
    build.cluster()
    small_year()
    build.payment(build.funding(approved=100_000))
    browser = visit(width)
    browser.sign_in(client, facilitator)

    browser.page.goto(url)

    expect(browser.page.locator(selector).first).to_have_css("overflow-wrap", "break-word")


def test_link_into_fold_shows_its_title(visit):
    build.cluster()
    build.approve(build.activity(build.plan(1)).plan)
    page = visit(360, 300).page

    page.goto(f"{PLAN}history/#activity-1")

    expect(page.locator("#reports [open] > summary")).to_be_in_viewport(ratio=1)


@pytest.mark.parametrize("width", [360, 1280])
def test_resting_form_bar_has_no_shadow(visit, client, firm_a, width):
    firm = build_firms.firm()
    build_firms.representative(firm, firm_a)
    browser = visit(width)
    browser.sign_in(client, firm_a)

    browser.page.goto(build_firms.account_url(firm, "desk_profile"))

    expect(browser.page.locator(".deskform__end")).to_have_css("box-shadow", "none")
