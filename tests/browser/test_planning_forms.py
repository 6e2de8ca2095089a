"""What the planning pages do while the clerk types and chooses."""

import pytest
import time_machine
from django.test import Client
from playwright.sync_api import expect

from council.models import Meeting
from tests.actionplans.approved_plan import MEETING_DAY, NOW, running_plan
from tests.support import build
from tests.support.paper import drafts

PLANS = "/en/admin/actionplans/actionplan/"


@pytest.fixture
def page(visit, staff):
    browser = visit(360, 640)
    browser.sign_in(Client(), staff)
    return browser.page


@pytest.fixture
def plan(staff):
    with time_machine.travel(NOW):
        yield running_plan(staff)


def test_adopted_weights_follow_typing(page):
    first, *_others = drafts(build.year(state="planning"), 60, 40, 20, None)
    page.goto(f"{PLANS}year/1403/")
    expect(page.locator("[data-adopted]")).to_have_text(["37.5", "25", "12.5", "25"])
    page.fill(f"[name=p{first.pk}-weight]", "90")
    expect(page.locator("[data-adopted]")).to_have_text(["45.00", "20.00", "10.00", "25.00"])
    expect(page.locator(".weight-sum output")).to_have_text("100.00")
    page.fill(f"[name=p{first.pk}-weight]", "x")
    expect(page.locator("[data-adopted]")).to_have_text(["—"] * 4)


def test_added_weight_follows_typing(page, plan):
    [added] = drafts(plan.year, None)
    page.goto(f"{PLANS}year/1403/")
    page.fill(f"[name=p{added.pk}-weight]", "10")
    expect(page.locator("[data-adopted]")).to_have_text("10.00")


def test_date_only_for_a_new_meeting(page, plan):
    drafts(plan.year, None)
    decision = build.decision(build.agenda_item(build.meeting(held_on=MEETING_DAY, state=Meeting.State.DRAFT)))
    page.goto(f"{PLANS}propose/1403/?all=1")
    expect(page.locator("#id_held_on")).to_be_hidden()
    page.select_option("#id_decision", str(decision.pk))
    expect(page.locator("#id_meeting")).to_be_hidden()
    page.select_option("#id_decision", "")
    expect(page.locator("#id_held_on")).to_be_hidden()
    page.select_option("#id_meeting", "")
    expect(page.locator("#id_held_on")).to_be_visible()


def test_date_without_any_meeting(page, plan):
    drafts(plan.year, None)
    page.goto(f"{PLANS}propose/1403/?all=1")
    expect(page.locator("#id_held_on")).to_be_visible()


def test_editor_keeps_save_in_sight(page, plan):
    page.goto(f"{PLANS}{plan.pk}/edit/")
    expect(page.locator("[name=_save]")).to_be_in_viewport(ratio=1)
