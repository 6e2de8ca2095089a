"""By links alone: a date and an amount are changed and adopted, and progress is reported, verified and published."""

import datetime as dt
from urllib.parse import urlsplit

import pytest
import time_machine
from django.test import Client

from actionplans.models import Evidence, IndicatorReading
from tests.actionplans.approved_plan import MEETING_DAY, NOW, running_plan
from tests.actionplans.build_desk import PDF
from tests.browser.counting import Hand
from tests.support import build

pytestmark = pytest.mark.release


@pytest.fixture
def plan(person_in):
    with time_machine.travel(NOW):
        plan = running_plan(person_in("staff"))
        build.funding(plan, approved=1_000_000, decision=plan.approved_by)
        build.meeting(held_on=MEETING_DAY, state="called", starts_at=dt.time(10), place="Town hall")
        yield plan


def propose(hand):
    hand.press("Cooperation")
    hand.press("Edit", ".object-tools")
    hand.write("[name=activities-0-finish]", "2025-01-14")
    hand.write("[name$=-pledged] >> nth=0", "3,000,000")
    hand.press("Review and save")
    hand.write("[name=review-council_reason]", "The term ends later.")
    hand.press("to the council", ".submit-row")
    hand.press("meeting", ".messagelist")


def report(hand):
    hand.press("Dashboard", "#nav-sidebar")
    hand.press("Cooperation", "main table")
    hand.press("Record progress")
    hand.write("[name$=-percent] >> nth=0", "80")
    hand.give("interns.pdf", PDF)
    hand.write("[name$=-value]", "16")


def test_a_newcomer_takes_a_change_from_the_plan_to_the_public(plan, visit, person_in, axe, look_over):
    browser, facilitator = visit(language="en-GB"), person_in("facilitator")
    browser.sign_in(Client(), facilitator)
    page, hand = browser.page, Hand(browser.page)
    page.goto("/en/admin/")

    propose(hand)
    hand.tick("text=Hold it today")
    assert axe(page) == []
    hand.press("Move to today and start")
    hand.press("Mark the rest present")
    assert page.locator(".proposal .diff ins").all_inner_texts() == ["14 January 2025", "3,000,000"]
    look_over(urlsplit(page.url).path.removeprefix("/en"), f"/admin/actionplans/progress/{plan.pk}/", user=facilitator)
    page.click("text=Edit attendance")
    assert axe(page) == []
    page.keyboard.press("Escape")
    hand.tick("label:has-text('Consensus')")
    hand.press("Record as adopted")
    assert axe(page) == []
    report(hand)
    assert axe(page) == []
    hand.press("Save", ".send")

    browser.sign_in(Client(), person_in("supervisor"))
    hand.press("Dashboard", "#nav-sidebar")
    hand.press("Verification", ".object-tools")
    hand.tick("[name^=e][name$=-decision][value=v]")
    hand.press("Review and record", ".send")
    hand.press("Record the decisions")
    browser.context.clear_cookies()
    hand.press("View site", "#header")

    assert "24.0% done" in " ".join(page.inner_text("main").split())
    hand.press("Cooperation", "main")
    assert "14 January 2025" in page.text_content("main")
    assert (Evidence.objects.get().caption, IndicatorReading.objects.get().value) == ("interns.pdf", 16)
    assert hand.count == 27
