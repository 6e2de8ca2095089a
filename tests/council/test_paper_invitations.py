"""Whoever no letter reaches is invited on paper: one page each, in one file."""

import datetime as dt
import re

import pytest
from django.urls import reverse

from council import services
from persian.jalali import format_day, today
from post.models import Message
from tests.council.pdf_text import text_of
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def called():
    build.seat("زهرا کریمی", email="zahra@example.org")
    build.seat("علی رضایی", email="ali@example.org")
    build.seat("نادر نوری", institution=build.institution(name="استانداری"))
    build.seat("سارا امینی")
    monday = today() + dt.timedelta(days=14 - today().weekday())  # ``text_of`` turns round a weekday with a ZWNJ
    meeting = build.meeting(state="draft", held_on=monday, starts_at=dt.time(10), place="سالن")
    build.decision(build.agenda_item(meeting, title="بودجه"), text="بودجه تصویب شود.")
    return services.move_meeting(meeting=meeting, state="called", by=None)


def pages_of(content):
    return len(re.findall(rb"/Type\s*/Page\b", content))


def printed(desk, meeting):
    return desk.get(reverse("admin:council_meeting_on_paper", args=[meeting.pk]))


def test_the_editor_leads_to_a_page_for_each_member_without_an_address(desk, called):
    board = desk.get(reverse("admin:council_meeting_board", args=[called.pk]))
    response = printed(desk, called)

    assert reverse("admin:council_meeting_on_paper", args=[called.pk]) in board.text
    assert (response.headers["Content-Type"], pages_of(response.content)) == ("application/pdf", 2)
    text = text_of(response.content)
    for words in ("نادر نوری", "سارا امینی", "استانداری", format_day(called.held_on, "full"), "بودجه تصویب شود."):
        assert words in text, words
    assert "زهرا کریمی" not in text


def test_a_letter_that_was_given_up_is_printed_too(desk, called):
    Message.objects.filter(to="ali@example.org").update(state="failed")

    assert pages_of(printed(desk, called).content) == 3


def test_an_agenda_of_any_length_stays_on_one_page(desk, called):
    for _item in range(12):
        build.decision(build.agenda_item(called, title="عنوانی بلند " * 8), text="متن پیشنهاد " * 120)

    response = printed(desk, called)

    assert pages_of(response.content) == 2
    assert "متن پیشنهاد متن پیشنهاد" not in text_of(response.content)


def test_where_letters_reach_everybody_and_before_the_call_nothing_is_offered(desk, called):
    draft = build.meeting(state="draft")
    called.invitations.filter(message=None).delete()

    for meeting in (called, draft):
        address = reverse("admin:council_meeting_on_paper", args=[meeting.pk])
        assert address not in desk.get(reverse("admin:council_meeting_board", args=[meeting.pk])).text
        assert desk.get(address).status_code == 302
