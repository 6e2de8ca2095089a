"""The admin asks before a page with unsaved changes is left, and only then."""

from contextlib import suppress

import pytest
import time_machine
from django.test import Client
from playwright.sync_api import Error

from council.models import Meeting
from persian.jalali import today
from tests.actionplans.approved_plan import MEETING_DAY, NOW, running_plan
from tests.support import build
from tests.support.paper import drafts
from tests.trainings import build_trainings
from trainings.models import Course

PLANS = "/en/admin/actionplans/actionplan/"


@pytest.fixture
def plan(staff):
    with time_machine.travel(NOW):
        yield running_plan(staff)


@pytest.fixture
def warnings():
    return []


@pytest.fixture
def page(visit, staff, warnings):
    """A page that records each warning and then leaves."""

    def accept(dialog):
        warnings.append(dialog.type)
        with suppress(Error):  # the page may be closing
            dialog.accept()

    browser = visit()
    browser.forgive("422")
    browser.sign_in(Client(), staff)
    browser.page.on("dialog", accept)
    return browser.page


def click(page, selector):
    with page.expect_navigation():
        page.locator(selector).first.click()


def leave(page):
    click(page, "#branding")


def open_review(page, plan):
    build.meeting(held_on=MEETING_DAY, state=Meeting.State.DRAFT)
    page.goto(f"{PLANS}{plan.pk}/edit/")
    page.click("#plan-fields > summary")
    page.fill("[name=title_en]", "Cooperation with universities")
    click(page, "[name=_save]")


def test_typed_activity_survives_a_stray_click(visit, staff, plan):
    browser = visit()
    browser.sign_in(Client(), staff)
    page = browser.page
    page.goto(f"{PLANS}{plan.pk}/edit/")
    page.get_by_role("button", name="Add an activity").click()
    page.fill("[name=activities-2-title]", "Fair")
    page.once("dialog", lambda dialog: dialog.dismiss())
    with page.expect_event("dialog"):
        page.locator("#nav-sidebar a:visible").first.click(no_wait_after=True)
    assert page.input_value("[name=activities-2-title]") == "Fair"


def test_every_kind_of_form_is_guarded(page, plan, warnings, subtests):
    boxes = {
        "/en/admin/council/institution/add/": "#id_name",
        f"/en/admin/actionplans/progress/{plan.pk}/": "input.num",
        f"{PLANS}add/": "#id_title",
    }
    for url, box in boxes.items():
        with subtests.test(url=url):
            warnings.clear()
            page.goto(url)
            page.locator(box).first.fill("50")
            leave(page)
            assert warnings == ["beforeunload"]


def test_choice_is_guarded(page, plan, warnings):
    page.goto(f"{PLANS}{plan.pk}/edit/")
    page.click("#plan-fields > summary")
    page.select_option("[name=lead]", label="Chamber")
    leave(page)
    assert warnings == ["beforeunload"]


def test_undone_change_is_not_guarded(page, plan, warnings):
    page.goto(f"{PLANS}{plan.pk}/edit/")
    page.locator(".show-details").first.click()
    page.get_by_role("button", name="Add an activity").click()
    page.fill("[name=activities-2-title]", "Fair")
    page.fill("[name=activities-2-title]", "")
    leave(page)
    assert warnings == []


def test_search_and_selection_are_not_guarded(page, plan, warnings):
    page.goto(PLANS)
    page.locator(".action-select").first.click()
    page.fill("#find-all", "Fair")
    leave(page)
    assert warnings == []


def test_filter_is_not_guarded(page, plan, warnings):
    for _plan in range(30):
        build.plan()
    page.goto(PLANS)
    page.fill("#changelist-search [name=q]", "Fair")
    leave(page)
    assert warnings == []


def test_saving_is_not_guarded(page, plan, warnings):
    page.goto(f"{PLANS}add/")
    page.fill("#id_title", "Fair")
    click(page, "[name=_save]")
    leave(page)
    assert warnings == []


def test_submitting_by_script_is_not_guarded(page, plan, warnings):
    open_review(page, plan)
    page.fill("[name=review-correction_reason]", "Typo")
    click(page, "[name=review-meaning]")
    assert page.locator("#council").is_visible()
    assert warnings == []


def test_review_is_guarded(page, plan, warnings):
    open_review(page, plan)
    leave(page)
    assert warnings == ["beforeunload"]


def test_back_to_editing_is_guarded(page, plan, warnings):
    open_review(page, plan)
    click(page, "[name=step][value=edit]")
    leave(page)
    assert warnings == ["beforeunload"]


def test_discarding_is_not_guarded(page, plan, warnings):
    open_review(page, plan)
    click(page, "a:has-text('Discard all changes')")
    assert warnings == []


def test_refused_form_is_guarded(page, plan, warnings):
    page.goto(f"{PLANS}{plan.pk}/edit/")
    page.fill("[name=activities-0-weight]", "10")
    click(page, "[name=_save]")
    assert "They must total 100." in page.inner_text("#errors")
    assert warnings == []
    leave(page)
    assert warnings == ["beforeunload"]


def test_closed_dialog_is_not_guarded(page, warnings):
    item = build.action_item(state="done", closed_on=today())
    page.goto(f"/en/admin/council/actionitem/{item.pk}/change/#reopen")
    page.fill("#id_reopen_why", "Too early")
    page.keyboard.press("Escape")
    leave(page)
    assert warnings == []


def test_meeting_editor_is_not_guarded(page, plan, warnings):
    meeting = build.meeting(held_on=MEETING_DAY, state=Meeting.State.DRAFT)
    page.goto(f"/en/admin/council/meeting/{meeting.pk}/board/")
    page.locator("#meeting :is(textarea, input[type=text]):visible").first.fill("Fair")
    leave(page)
    assert warnings == []


def test_attendance_is_not_guarded(page, warnings):
    build.cluster()
    course = build_trainings.course(state=Course.State.RUNNING, days=(0, 3))
    build_trainings.enrolment(course, build_trainings.learner("Zahra"))
    page.goto(f"/en/trainings/door/{course.slug}/{course.sessions.first().pk}/")
    page.locator(".who").get_by_label("Present", exact=True).check(force=True)
    leave(page)
    assert warnings == []


def test_other_form_is_guarded(page, plan, warnings):
    [added] = drafts(plan.year, None)
    page.goto(f"{PLANS}year/1403/#why-back")
    page.fill(f"[name=p{added.pk}-weight]", "10")
    page.fill("#why-back", "Too early")
    click(page, ".panel button")
    assert warnings == ["beforeunload"]


def test_password_is_not_guarded(page, warnings):
    """Browsers fill it in by themselves."""
    page.goto("/en/admin/password_change/")
    page.locator("[type=password]").first.fill("remembered")
    leave(page)
    assert warnings == []
