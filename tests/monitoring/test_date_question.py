"""While the scheduled jobs wait, the dashboard asks for the date and the monitor reports it."""

import datetime as dt

import pytest
from django.core import mail
from lxml import html

from post.tasks import date_check
from tests.support.forms import submit_form
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
PAGE = "/en/admin/watch/date/"
QUESTION = "Is today Tuesday 23 March 2027?"
YES = "Yes, the date is right"


@pytest.fixture
def after_90_days(clock):
    date_check.accept_date()
    clock.shift(dt.timedelta(days=90))


@pytest.fixture
def clerk(after_90_days, client, facilitator):
    client.force_login(facilitator)
    return client


def test_dashboard_asks_for_the_date(clerk):
    page = clerk.get("/en/admin/").text

    assert QUESTION in page
    assert f'href="{PAGE}"' in page


def test_question_precedes_the_tasks(clerk):
    page = clerk.get("/en/admin/").text

    assert page.index("until you confirm it") < page.index('id="todo"')


def test_account_page_leads_to_the_question(clerk):
    (dashboard,) = html.fromstring(clerk.get("/en/accounts/").text).xpath(
        "//main//a[contains(., 'Go to the admin')]/@href"
    )

    assert QUESTION in clerk.get(dashboard).text


def test_question_is_jalali_in_persian(clerk):
    assert "آیا امروز سه‌شنبه ۳ فروردین ۱۴۰۶ است؟" in clerk.get("/admin/").text


def test_confirming_resumes_the_jobs(clerk):
    page = submit_form(clerk, PAGE, button=YES, twice=True)

    assert not date_check.must_wait()
    assert QUESTION not in page.text


def test_opening_the_page_confirms_nothing(clerk):
    assert QUESTION in clerk.get(PAGE).text
    assert date_check.must_wait()


def test_only_the_shown_day_is_confirmed(clerk, facilitator, clock):
    clock.move_to(dt.datetime.fromisoformat("2027-03-23T23:55+03:30"))
    clerk.logout()
    clerk.force_login(facilitator)
    form = form_with(clerk.get(PAGE), "day")
    clock.shift(dt.timedelta(minutes=10))

    page = clerk.post(PAGE, form, follow=True).text

    assert date_check.must_wait()
    assert "date has changed since you opened this page" in page
    assert "Is today Wednesday 24 March 2027?" in page


def test_corrected_clock_removes_the_question(clerk, clock):
    clock.shift(dt.timedelta(days=-90))

    page = clerk.get(PAGE, follow=True).text

    assert "Is today" not in page
    assert "needs no confirmation" in page


def test_supervisor_is_not_asked(after_90_days, client, supervisor):
    client.force_login(supervisor)

    assert QUESTION not in client.get("/en/admin/").text


def test_monitor_reports_the_wait_and_its_end(healthy, after_90_days, minutes):
    minutes(3)
    date_check.accept_date()
    minutes(12)

    subjects = [message.subject.partition(": ")[2] for message in mail.outbox]
    assert subjects == ["تاریخ رایانه", "تاریخ رایانه"]
    assert "آیا امروز سه‌شنبه ۳ فروردین ۱۴۰۶ است؟" in mail.outbox[0].body
