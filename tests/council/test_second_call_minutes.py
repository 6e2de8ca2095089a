"""A second call says that it is one, and minutes say when there was no quorum."""

import datetime as dt

import pytest

from council import services
from council.documents.paper import paper_data
from council.documents.pdf import pdf_data
from council.domain.minutes.reading import read_minutes
from council.models import Meeting, Minutes
from persian.jalali import format_day, today
from post.models import Message
from search.indexing import refresh_entries
from tests.council.build_council import council
from tests.support import build
from tests.support.released_files import word_text

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
DAY = build.APPROVAL_DAY
WEEK = dt.timedelta(days=7)


@pytest.fixture
def seats():
    build.rule()
    return council(6)


def hold(seats, present, **fields):
    meeting = build.meeting(**fields)
    for place, seat in enumerate(seats):
        build.attendance(meeting, seat, "present" if place < present else "absent")
    return meeting


def minutes_of(client, meeting):
    return " ".join(word_text(client.get(f"/en/council/meetings/{meeting.key}/minutes.docx").content))


def test_minutes_say_there_was_no_quorum(desk, seats):
    assert "There was no quorum." in minutes_of(desk, hold(seats, 3))


def test_second_call_names_the_failed_meeting(desk, seats, facilitator):
    first = hold(seats, 3)
    build.agenda_item(first)
    second = services.call_second_time(meeting=first, held_on=DAY + 2 * WEEK, by=facilitator)
    services.move_meeting(meeting=second, state="held", by=facilitator)
    hold(seats, 1, held_on=DAY + WEEK)

    page = desk.get(f"/en/council/meetings/{second.key}/").text

    assert "(second call)" in page
    assert f"the meeting of {format_day(DAY)} had no quorum" in minutes_of(desk, second)


def test_calls_entered_by_hand(desk, seats):
    hold(seats, 3)

    assert f"the meeting of {format_day(DAY)} had" in minutes_of(desk, hold(seats, 3, call=2, held_on=DAY + WEEK))


@pytest.mark.parametrize("listed", [0, 6])
def test_first_call_need_not_be_recorded(desk, seats, listed):
    hold(seats[:listed], 6)
    second = hold(seats, 3, call=2, held_on=DAY + WEEK)
    services.move_meeting(meeting=second, state="confirmed", by=None)

    minutes = minutes_of(desk, second)

    assert "The date of the first call is not recorded." in minutes
    assert "(second call)" in minutes


def test_search_names_the_call(client, seats):
    meeting = hold(seats, 3, call=2, state="published")
    build.agenda_item(meeting, title="Exhibition")
    refresh_entries()

    assert "(second call)" in client.get("/en/search/?q=Exhibition").text


def test_signed_minutes_keep_their_sentences(seats, staff, monkeypatch):
    meeting = hold(seats, 1, call=2)
    build.agenda_item(meeting, kind="decision")
    monkeypatch.setattr("council.domain.minutes.canonical.FORMAT", 4)
    services.move_meeting(meeting=meeting, state="confirmed", by=None)

    printed = pdf_data(read_minutes(Minutes.objects.get().meeting, staff))

    assert "second call" not in printed["title"]
    assert printed["quorum"] == "1 of 6 voting members were present; the quorum was 3."
    assert printed["agenda"][0]["kind"] == "decision"


def test_sms_and_paper_give_the_quorum(seats):
    build.seat(user=build.user(email=None, mobile="09120000001", language="en"))
    meeting = services.add_meeting(held_on=today() + WEEK)
    Meeting.objects.update(call=2, place="Hall", starts_at=dt.time(10))
    build.agenda_item(meeting)

    meeting = services.move_meeting(meeting=meeting, state="called", by=None)

    assert "Quorum at this second call: 4 of 7 voting members." in Message.objects.get().body
    assert ("Quorum", "4 of 7 voting members") in paper_data(meeting, [])["facts"]
