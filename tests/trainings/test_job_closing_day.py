"""A vacancy's hires count in the year in which it was filled, whenever that is entered."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from persian.jalali import format_day, today, year_bounds, year_of
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_jobs
from trainings.models import PublishedHires, Vacancy

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
ONE_DAY = dt.timedelta(days=1)


@pytest.fixture
def close(client):
    boss = build.user()
    vacancy = build_jobs.vacancy(build_jobs.offering_firm(boss), posted_at=timezone.now() - 400 * ONE_DAY)
    client.force_login(boss)

    def send(day=None):
        values = {"taken_on": "2"} | ({"closed_on": format_day(day, "numeric")} if day else {})
        return submit_form(client, reverse("trainings:job_close", args=[vacancy.number]), values)

    return send


def last_new_years_eve():
    return year_bounds(year_of(today()) - 1)[1]


def test_today_is_proposed(close):
    close()

    assert Vacancy.objects.get().closed_on == today()


def test_correction_keeps_an_earlier_day(close):
    close(last_new_years_eve())
    close()

    assert Vacancy.objects.get().closed_on == last_new_years_eve()


@pytest.mark.parametrize("days", [1, -402])
def test_impossible_day_is_refused(close, days):
    assert "when the vacancy was posted, and today" in close(today() + days * ONE_DAY).text
    assert Vacancy.objects.get().state == "open"


def test_published_hires_keep_their_year(close):
    day = last_new_years_eve()
    close(day)
    PublishedHires.objects.create(vacancy=Vacancy.objects.get(), offers=1, taken_on=2, from_course=0, counted_on=day)

    assert "must stay in the same year" in close(today()).text
    close(day - ONE_DAY)
    assert Vacancy.objects.get().closed_on == day - ONE_DAY
