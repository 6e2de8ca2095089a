"""Official holidays by name in both languages; forms warn of them and refuse nothing."""

import datetime as dt

import pytest

from persian import holidays
from persian.holidays import holiday_name, holidays_among
from persian.jalali import format_day, to_gregorian
from tests.support import build

NOWRUZ = to_gregorian(1406, 1, 1)
REAL = holidays.holidays_of


@pytest.fixture(autouse=True)
def official(monkeypatch, no_holidays):
    monkeypatch.setattr(holidays, "holidays_of", REAL)


def test_nowruz_and_a_lunar_holiday_have_their_names_and_other_days_none():
    assert (holiday_name(NOWRUZ, "fa"), holiday_name(NOWRUZ, "en")) == ("جشن نوروز", "Nowruz")
    ashura = dt.date(2027, 6, 16)
    assert holiday_name(ashura, "fa").endswith("(تخمینی)")
    assert "estimated" in holiday_name(ashura, "en")
    assert holiday_name(dt.date(2026, 6, 5), "fa") == "قیام ۱۵ خرداد"
    assert holiday_name(to_gregorian(1406, 1, 20), "fa") == ""


def test_holidays_are_named_in_their_order_each_once():
    days = [to_gregorian(1406, 1, day) for day in (13, 20, 1, 1)]

    assert holidays_among(days) == ["۱ فروردین ۱۴۰۶: جشن نوروز", "۱۳ فروردین ۱۴۰۶: روز طبیعت"]


@pytest.mark.django_db
def test_a_meeting_on_a_holiday_is_kept_and_warned_of(client, facilitator):
    year = build.year(1406)
    client.force_login(facilitator)
    data = {"call": 1, "place": "سالن", "starts_at": "۹:۰۰", "held_on": format_day(NOWRUZ, "numeric")}

    saved = client.post("/admin/council/meeting/add/", data, follow=True)

    assert year.meetings.count() == 1, saved.context["errors"]
    assert "تعطیل رسمی: ۱ فروردین ۱۴۰۶: جشن نوروز" in [str(text) for text in saved.context["messages"]]
