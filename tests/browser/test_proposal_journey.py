"""One confidential proposal with plans, money and a paper: deferred, cancelled, called again, and adopted once."""

import pytest
from django.test import Client
from django.urls import reverse

from actionplans.models import Baseline, Funding
from council.domain.minutes.check import faults
from council.models import Decision, Meeting
from persian.jalali import format_day
from tests.browser.meeting_keys import Keyboard
from tests.council.build_minutes import FAR
from tests.council.build_proposals import (
    NOTHING_APPROVED,
    PLANS,
    PLEDGE,
    PLEDGE_FA,
    WEEK,
    approvals,
    approved_by,
    hold,
    meeting_in,
    members,
    move_page,
    paper_at,
    proposal_at,
)
from tests.council.editing import board

pytestmark = pytest.mark.release


def press(page, act):
    with page.expect_navigation():
        page.locator(f"button[name=act][value='{act}']").last.click()


def publish(page, meeting):
    page.goto(board(meeting))
    for state in ("confirmed", "published"):
        press(page, f"move-{state}")


def enter_day(page, day):
    page.fill("#id_held_on", format_day(day, "numeric", "fa"))
    page.keyboard.press("Escape")
    with page.expect_navigation():
        page.locator("#content-main button.primary").click()
    return Meeting.objects.latest("pk")


def cancel(page):
    page.click(".object-tools summary")
    page.click("[href='#cancel']")
    page.fill("[name=why]", "سیل")
    press(page, "move-cancelled")


def test_a_proposal_survives_a_deferral_a_cancellation_and_a_second_call(visit, person_in, look_over):
    facilitator, browser = person_in("facilitator"), visit()
    browser.sign_in(Client(), facilitator)
    page, public = browser.page, Client()
    members()
    first = hold(meeting_in())
    deferred = proposal_at(first, facilitator, confidential_until=FAR)
    paper = reverse("filing:file", args=[paper_at(deferred.agenda_item, facilitator).file_id])

    page.goto(board(first))
    page.locator(f"#dec-{deferred.pk} details:has([value^=defer-]) > summary").click()
    press(page, f"defer-{deferred.pk}")
    publish(page, first)
    assert public.get(paper).status_code == 404

    cancelled = meeting_in(1, "draft")
    page.goto(board(cancelled))
    press(page, "carry")
    cancel(page)
    look_over(board(cancelled), move_page(cancelled.agenda.get()), user=facilitator)
    page.get_by_role("link", name="انتقال به جلسه دیگر").click()
    missed = hold(enter_day(page, first.held_on + 2 * WEEK), present=2)

    page.reload()
    page.locator("a[href$='second-call/']").click()
    second = hold(enter_day(page, first.held_on + 3 * WEEK), present=2)
    publish(page, missed)
    assert (public.get(paper).status_code, approvals()) == (404, NOTHING_APPROVED)

    decision = Decision.objects.get(state="proposed")
    look_over(board(second), user=facilitator)
    page.goto(board(second))
    page.locator(f"label:has([name=dec-{decision.pk}-mode][value=c])").click()
    press(page, f"adopt-{decision.pk}")
    publish(page, second)

    assert (approvals(), Baseline.objects.count(), faults()) == (approved_by(decision), len(PLANS), [])
    minutes = reverse("council:meeting_detail", args=[second.key])
    page.goto(minutes)
    assert "ارزیابی زمین" in page.locator("main").inner_text()
    page.locator("main a[href*='/council/decisions/1']").first.click()
    page.wait_for_url("**/council/decisions/*/")
    page.click(".proposed-more summary")
    for name in (*PLANS, PLEDGE_FA):
        assert name in page.locator("main").inner_text()
    for name in (*PLANS, PLEDGE_FA, "۴۰۰ میلیون", "ارزیابی زمین"):
        assert name not in public.get(minutes).text + public.get(page.url).text
    assert public.get(paper).status_code == 404
    look_over(minutes, user=facilitator)


def test_the_quick_entry_does_not_slip_a_changed_amount_into_an_adoption(visit, person_in):
    facilitator, browser = person_in("facilitator"), visit()
    browser.sign_in(Client(), facilitator)
    members()
    meeting, page = hold(meeting_in()), browser.page
    decision = proposal_at(meeting, facilitator, by_consensus=True)
    page.goto(board(meeting))
    Funding.objects.update(pledged=9 * PLEDGE)

    page.focus("#c-text")
    Keyboard(page).line("متن: رأی گرفته شد.")
    browser.forgive("422")
    press(page, f"adopt-{decision.pk}")

    assert approvals() == NOTHING_APPROVED
    assert "تصویب ثبت نشد" in page.locator(f"#dec-{decision.pk}").inner_text()
