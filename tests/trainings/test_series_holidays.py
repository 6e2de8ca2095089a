"""A series passes over official holidays, or is warned of them."""

import datetime as dt

import pytest
import time_machine

from persian import holidays
from persian.jalali import format_day, to_gregorian
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import page, typed

pytestmark = pytest.mark.django_db
REAL = holidays.holidays_of
SATURDAY, MONDAY = "5", "0"


@pytest.fixture(autouse=True)
def before_nowruz(monkeypatch, no_holidays):
    monkeypatch.setattr(holidays, "holidays_of", REAL)
    with time_machine.travel(dt.datetime(2027, 3, 1, 8, tzinfo=dt.UTC), tick=False):
        yield


def sent(client, course, **more):
    series = {
        "weekdays": [SATURDAY, MONDAY],
        "first_on": "۱۴۰۶/۰۱/۰۱",
        "count": "۴",
        "starts_at": "۹:۰۰",
        "ends_at": "۱۱:۰۰",
    }
    answer = client.post(page(course, "series"), series | more, follow=True)
    days = [format_day(row.day, "numeric") for row in course.sessions.all()]
    return days, " ".join(str(text) for text in answer.context["messages"])


def test_the_offer_stands_ticked_and_the_series_keeps_its_length(client, facilitator):
    course = make.course(state="draft", days=())
    client.force_login(facilitator)
    assert client.get(page(course, "series")).context["form"]["skips_holidays"].value() is True

    days, said = sent(client, course, skips_holidays="on")

    assert days == ["۱۴۰۶/۰۱/۰۷", "۱۴۰۶/۰۱/۰۹", "۱۴۰۶/۰۱/۱۶", "۱۴۰۶/۰۱/۲۱"]
    assert "تعطیل رسمی" not in said


def test_whoever_wants_them_has_them_with_a_warning_that_names_them(client, facilitator):
    course = make.course(state="draft", days=())
    client.force_login(facilitator)

    days, said = sent(client, course)

    assert days == ["۱۴۰۶/۰۱/۰۲", "۱۴۰۶/۰۱/۰۷", "۱۴۰۶/۰۱/۰۹", "۱۴۰۶/۰۱/۱۴"]
    assert "تعطیل رسمی: ۲ فروردین ۱۴۰۶: عیدنوروز" in said


def test_the_form_of_a_course_warns_of_the_days_that_were_typed(client, facilitator):
    course = make.course(state="draft", days=(30,))
    client.force_login(facilitator)
    [row] = course.sessions.all()

    saved = client.post(page(course), typed(course, [(row, to_gregorian(1406, 1, 1))]), follow=True)

    row.refresh_from_db()
    assert row.day == to_gregorian(1406, 1, 1)
    assert "تعطیل رسمی: ۱ فروردین ۱۴۰۶: جشن نوروز" in [str(text) for text in saved.context["messages"]]


def test_preview_points_out_holidays(client, facilitator):
    client.force_login(facilitator)
    query = "weekdays=0&first_on=2027-03-21&count=1&starts_at=9:00&ends_at=11:00&skips_holidays=on"

    preview = client.get(f"/en/admin/trainings/course/pattern/?{query}").text

    assert "<s>22 Mar</s>" in preview
    assert "29 Mar" in preview
