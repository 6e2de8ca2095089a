"""Editing an approved plan in a real browser, by links alone."""

import datetime as dt

import pytest
import time_machine
from django.test import Client

from council.models import Institution, Meeting
from tests.actionplans.approved_plan import MEETING_DAY, NOW, pending, running_plan
from tests.browser.counting import Hand
from tests.support import build

pytestmark = pytest.mark.release
WORDS = {
    "/en": ("Plans", "Cooperation", "Edit", "Review and save", "to the council", "2025-01-14"),
    "": ("برنامه‌ها", "همکاری", "ویرایش", "بازبینی و ذخیره", "به شورا", "۱۴۰۳/۱۰/۲۵"),
}


@pytest.fixture
def plan(person_in):
    with time_machine.travel(NOW):
        plan = running_plan(person_in("staff"))
        build.meeting(held_on=MEETING_DAY, state=Meeting.State.DRAFT)
        yield plan


@pytest.mark.parametrize("prefix", WORDS)
def test_a_newcomer_has_a_changed_date_on_an_agenda_in_seven_interactions(plan, visit, person_in, prefix):
    plans, title, edit, review, send, day = WORDS[prefix]
    browser = visit()
    browser.sign_in(Client(), person_in("facilitator"))
    browser.page.goto(f"{prefix}/admin/")
    hand = Hand(browser.page)

    hand.press(plans, "#nav-sidebar")
    hand.press(title, "main tbody")
    hand.press(edit, ".object-tools")
    hand.write("[name=activities-0-finish]", day)
    hand.press(review)
    hand.write("[name=review-council_reason]", "The term ends later.")
    hand.press(send, ".submit-row")

    decision = pending()
    assert (hand.count, decision.agenda_item.meeting.held_on) == (7, MEETING_DAY)
    assert decision.plan_proposals.get().payload["activities"][0] == {"number": 1, "finish": str(dt.date(2025, 1, 14))}
    assert f"#dec-{decision.pk}" in browser.page.locator(".messagelist a").get_attribute("href")


def test_rows_are_added_and_a_correction_is_regrouped(plan, visit, person_in, axe, no_horizontal_scroll, look_over):
    browser, facilitator = visit(360), person_in("facilitator")
    browser.sign_in(Client(), facilitator)
    page, address = browser.page, f"/admin/actionplans/actionplan/{plan.pk}/"
    page.goto(f"/en{address}edit/")
    page.get_by_role("button", name="Add an activity").click()
    for name, text in {"title": "Fair", "start": "2024-12-01", "finish": "2025-01-01", "weight": "10"}.items():
        page.fill(f"[name=activities-2-{name}]", text)
    assert "110.00" in page.locator(".weight-sum").inner_text()
    page.fill("[name=activities-1-weight]", "30")
    page.click("#plan-fields > summary")
    page.click("#plan-details > summary")
    page.select_option("[name=lead]", str(Institution.objects.get(key="chamber").pk))
    page.fill("[name=contact]", "Arash")
    page.fill("[name=title_en]", "Cooperation with universities")
    with page.expect_navigation():
        page.press("[name=title_en]", "Enter")
    axe(page)
    no_horizontal_scroll(page)
    assert page.locator(".route").count() == 3

    page.fill("[name=review-council_reason]", "A fair is added.")
    with page.expect_navigation():
        page.check("[name=review-meaning]", no_wait_after=True)
    Hand(page).press("Save 1 change and send 4 to the council")

    assert pending().plan_proposals.get().reason == "A fair is added."
    tabs = ("change/", "indicators/", "budget/", "history/", "edit/")
    look_over("/admin/actionplans/actionplan/", *(address + tab for tab in tabs), user=facilitator, height=2500)
