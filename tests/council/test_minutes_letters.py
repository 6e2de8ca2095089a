"""Published minutes go to every member once, with what that member has to do by them."""

import datetime as dt

import pytest

from council import services
from council.models import Seat
from persian.jalali import today
from post.kinds import still_applies
from post.models import Message
from tests.support import build

pytestmark = pytest.mark.django_db


def letters():
    return {letter.to: letter for letter in Message.objects.filter(key__startswith="minutes/")}


@pytest.fixture
def meeting(staff):
    """Held last week, its minutes confirmed: Zahra and the office of Ali have something to do, Sara has no mail."""
    office = build.institution(name="اداره کل")
    zahra = build.seat("زهرا کریمی", email="zahra@example.org")
    ali = build.seat("علی رضایی", email="ali@example.org", institution=office)
    sara = build.seat("سارا امینی", user=build.user(email=None, mobile="09121234567"))
    build.seat("بی‌نشانی")
    build.rule()
    day = today() - dt.timedelta(days=7)
    meeting = build.meeting(held_on=day, year=build.year(1403))
    for seat in (zahra, ali, sara):
        build.attendance(meeting, seat)
    item = build.agenda_item(meeting, title="بودجه")
    for text, until in (("بودجه تصویب شد.", None), ("خرید زمین", today())):
        decision = build.decision(item, text=text, by_consensus=True, confidential_until=until)
        services.adopt_decision(decision=decision, by=staff)
    build.action_item(meeting, text="فهرست شرکت‌ها", seat=zahra, due_on=dt.date(2030, 6, 20))
    build.action_item(meeting, text="گزارش اداره", institution=office)
    build.action_item(meeting, text="پیگیری وام", seat=sara)
    services.record_rest_present(meeting=meeting)
    return services.move_meeting(meeting=meeting, state="confirmed", by=staff)


def publish(meeting, by):
    return services.move_meeting(meeting=meeting, state="published", by=by)


def test_each_member_gets_the_minutes_and_their_own_tasks_in_one_letter(meeting, staff):
    assert letters() == {}
    publish(meeting, staff)

    found = letters()
    assert sorted(found) == ["+989121234567", "ali@example.org", "zahra@example.org"]
    zahra, ali, sara = (found[to].body for to in ("zahra@example.org", "ali@example.org", "+989121234567"))
    for words in ("/council/meetings/1403-01/minutes.pdf", "بودجه تصویب شد.", "فهرست شرکت‌ها (تا ۳۰ خرداد ۱۴۰۹)"):
        assert words in zahra, words
    assert "خرید زمین" not in zahra
    assert ("گزارش اداره" in zahra, "گزارش اداره" in ali, "فهرست شرکت‌ها" in ali) == (False, True, False)
    assert sara.endswith("https://portal.example/council/meetings/1403-01/ ۱ پیگیری دارید: پیگیری وام")


def test_a_correction_tells_nobody_again(meeting, staff):
    publish(meeting, staff)
    services.add_correction(meeting=meeting, text="روز دیگری بود.", by=staff)

    assert len(letters()) == 3


def test_who_took_a_seat_since_reads_what_the_office_has_to_do(meeting, staff):
    seat = meeting.attendances.get(seat__person="علی رضایی").seat
    seat.valid_to = today() - dt.timedelta(days=1)
    seat.save()
    build.seat("نادر نوری", email="nader@example.org", institution=seat.institution, valid_from=today())

    publish(meeting, staff)

    found = letters()
    assert "گزارش اداره" in found["nader@example.org"].body
    assert "گزارش اداره" not in found["ali@example.org"].body


@pytest.mark.parametrize("change", [{"is_sample": True}, {"held_on": dt.date(2024, 5, 15)}])
def test_samples_and_minutes_of_long_ago_tell_nobody(meeting, staff, change):
    type(meeting).objects.filter(pk=meeting.pk).update(**change)

    publish(meeting, staff)

    assert letters() == {}


def test_former_member_gets_no_action_items(meeting, staff):
    Seat.objects.filter(email="zahra@example.org").update(valid_to=today() - dt.timedelta(days=1))

    publish(meeting, staff)

    message = letters()["zahra@example.org"]
    assert "فهرست شرکت‌ها" not in message.body
    assert still_applies(message)


def test_queued_action_items_lapse_with_the_seat(meeting, staff):
    publish(meeting, staff)

    Seat.objects.filter(email="zahra@example.org").update(valid_to=today() - dt.timedelta(days=1))

    assert not still_applies(letters()["zahra@example.org"])
    assert still_applies(letters()["ali@example.org"])
