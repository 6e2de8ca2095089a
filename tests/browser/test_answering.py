"""A member answers an invitation from the letter, in a real browser, without an account."""

import datetime as dt

import pytest

from council import services
from council.domain.calling.guests import Guest
from council.domain.calling.links import answer_token
from council.models import Invitation
from persian.jalali import today
from tests.support import build

pytestmark = pytest.mark.release


@pytest.fixture
def link(db):
    seat = build.seat("زهرا کریمی", person_en="Zahra Karimi", email="zahra@example.org")
    day = today() + dt.timedelta(days=3)
    meeting = build.meeting(state="draft", held_on=day, starts_at=dt.time(10), place="سالن یک")
    build.decision(build.agenda_item(meeting, title="بودجه", title_en="Budget"), text="بودجه تصویب شود.")
    build.agenda_item(meeting, kind="report", title="گزارش", text="متن گزارش", presenter="دبیر")
    services.move_meeting(meeting=meeting, state="called", by=None)
    return f"/council/answer/{answer_token(meeting, Guest((seat,)), 'coming')}/"


def test_the_page_behind_the_links_of_an_invitation_is_accessible(look_over, link):
    look_over(link, public=True)


def test_one_press_answers_and_the_answer_can_be_changed(visit, link):
    page = visit().page
    page.goto(link)
    assert Invitation.objects.get().answer == ""
    page.locator(".rsvp .btn:not(.btn--line)").click()
    page.wait_for_selector(".notice--good")
    assert Invitation.objects.get().answer == "coming"

    page.locator(".rsvp summary").click()
    page.locator("[name=alternate]").fill("نادر نوری")
    page.locator(".rsvp form.stack button").click()
    page.wait_for_selector("text=نادر نوری")

    row = Invitation.objects.get()
    assert (row.answer, row.alternate) == ("alternate", "نادر نوری")
