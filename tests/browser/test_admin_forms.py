"""Adding and changing rows in the admin: the fields of our template pack among Django's own scripts."""

import pytest
from django.test import Client
from django.urls import reverse

from council.domain.proposal_links import proposal_url
from tests.actionplans.build_ballots import by_mail
from tests.handover import build_handover
from tests.support import build

pytestmark = pytest.mark.release
ADDING = [
    "/admin/council/meeting/add/",
    "/admin/trainings/course/add/",
    "/admin/accounts/user/add/",
    "/admin/council/seat/add/",  # with a box to search in
    "/admin/auth/group/add/",  # with two lists side by side
]


@pytest.fixture
def root(db):
    build.year()
    build.institution("towns", "شرکت شهرک‌ها")
    return build.user(is_staff=True, is_superuser=True)


def send_empty(page):
    page.locator("[name=_save]").click()
    page.wait_for_selector("#errors")


def test_forms_for_a_new_row_are_accessible_before_and_after_a_refusal(look_over, root):
    look_over("/admin/password_change/", user=root, height=2400)
    look_over(*ADDING, user=root, height=2400, languages=["en"])
    look_over(*ADDING, user=root, height=2400, steps=[send_empty], languages=["fa"])


def test_rows_are_added_found_and_folded_below_a_form(visit, root):
    browser = visit()
    browser.sign_in(Client(), root)
    page = browser.page
    meeting = build.meeting(state="draft")
    page.goto(reverse("admin:council_meeting_change", args=[meeting.pk]))
    page.locator("#attendances-group .add-row a").click()
    page.locator("#attendances-0 .field-institution .select2-selection").click()
    page.locator(".select2-results__option", has_text="شرکت شهرک‌ها").click()
    page.fill("#id_attendances-0-person", "مهمان")
    page.fill("#id_number", "x")
    send_empty(page)

    page.locator("#errors a").first.click()
    page.keyboard.press("Control+a")
    page.keyboard.type("1")
    page.locator(".fold summary").first.click()
    page.fill("#id_place_en", "Hall")
    page.locator("[name=_save]").click()
    page.wait_for_selector(".messagelist .success")

    meeting.refresh_from_db()
    assert (meeting.place_en, meeting.attendances.get().institution.name) == ("Hall", "شرکت شهرک‌ها")


def test_the_box_for_a_long_text_is_wide(visit, root, no_horizontal_scroll):
    browser = visit()
    browser.sign_in(Client(), root)
    page = browser.page
    page.goto(proposal_url(by_mail()))
    page.click("#wording summary")

    assert page.locator("#id_text").bounding_box()["width"] > 500
    page.set_viewport_size({"width": 360, "height": 800})
    assert page.locator("#id_text").bounding_box()["width"] > 250
    no_horizontal_scroll(page)


def test_the_caption_of_a_sheet_is_one_line_on_a_telephone(visit, root):
    plan = build.activity().plan
    build.approve(plan)
    build.indicator(plan, measure="people-trained")
    browser = visit(360, 800)
    browser.sign_in(Client(), root)
    browser.page.goto("/admin/actionplans/counts/")

    assert browser.page.locator(".sheet > caption").bounding_box()["height"] < 40


def test_an_old_decision_is_found_by_typing(visit, root, monkeypatch):
    monkeypatch.setattr("core.admin.autocomplete.NEWEST", 1)
    old, _new = (build.adopted_decision(text=text) for text in ("معیارها پذیرفته شد.", "کارگروه بر پا شود."))
    criterion = build_handover.criterion()
    browser = visit()
    browser.sign_in(Client(), root)
    page = browser.page
    page.goto(reverse("admin:handover_confirm"))

    page.locator("#id_decision + .select2").click()
    page.locator(".select2-search__field").fill("معيارها")
    page.locator(".select2-results__option", has_text=old.text).click()
    page.check(f"[name=criteria][value='{criterion.pk}']", force=True)
    with page.expect_navigation():
        page.locator("#content-main button.primary").click()

    criterion.refresh_from_db()
    assert criterion.confirmed_by == old


def test_another_row_is_made_in_a_window_of_its_own(visit, root):
    browser = visit()
    browser.sign_in(Client(), root)
    page = browser.page
    page.goto("/admin/council/agreement/add/")
    with page.expect_popup() as opened:
        page.locator("#add_id_institution").click()
    window = opened.value
    window.fill("#id_name", "اتحادیه رایانه")
    window.select_option("#id_kind", index=1)
    with window.expect_event("close"):
        window.locator("[name=_save]").click()

    assert page.locator("#id_institution option:checked").inner_text() == "اتحادیه رایانه"


@pytest.mark.parametrize("script", [True, False])
def test_narrow_menu_opens_and_closes_by_keyboard(visit, client, staff, script):
    browser = visit(360, script=script)
    browser.sign_in(client, staff)
    page = browser.page
    page.goto("/en/admin/help/")
    sidebar = page.locator("#nav-sidebar")
    closers = [lambda: page.press("#close-nav-sidebar", "Enter")]
    if script:
        closers += [lambda: page.keyboard.press("Escape"), lambda: page.mouse.click(350, 5)]
        closers += [lambda: page.keyboard.press("Shift+Tab")]
    for close in closers:
        page.press("#toggle-nav-sidebar", "Enter")
        sidebar.wait_for(state="visible")
        close()
        sidebar.wait_for(state="hidden")
