"""Scheduled jobs wait while the computer's date is far from their last run."""

import datetime as dt
from io import StringIO

import pytest
import time_machine
from django.core import mail
from django.core.management import call_command
from django.utils import timezone

from core import maintenance
from market.models import Need
from post import kinds
from post.models import Message
from post.services import send_later
from post.tasks import clock as scheduler
from post.tasks import date_check
from post.tasks.worker import run_clock
from tests.market import build_needs
from tests.notices.build_follows import follower

pytestmark = pytest.mark.django_db
NOON = dt.datetime(2026, 12, 23, 12, 0, tzinfo=dt.UTC)
DAY = dt.timedelta(days=1)
ROUND = dt.timedelta(minutes=15)


@pytest.fixture(autouse=True)
def clock():
    with time_machine.travel(NOON, tick=False) as traveller:
        yield traveller


@pytest.fixture
def runs(monkeypatch):
    """The moments at which the only scheduled job ran, after a first run at noon."""
    moments = []
    monkeypatch.setattr(scheduler, "_jobs", {"job": lambda: moments.append(timezone.now())})
    run_clock()
    moments.clear()
    return moments


def keep_running(clock, *, hours):
    run_clock()
    for _round in range(round(dt.timedelta(hours=hours) / ROUND)):
        clock.shift(ROUND)
        run_clock()


def test_mistyped_month_closes_no_request(clock):
    need = build_needs.need()
    call_command("worker", "--once")

    clock.shift(31 * DAY)
    call_command("worker", "--once")

    need.refresh_from_db()
    assert need.state == Need.State.OPEN


@pytest.mark.parametrize(("days", "count"), [(20, 1), (25, 1), (-25, 1), (26, 0), (-26, 0), (90, 0), (365, 0)])
def test_jobs_wait_beyond_25_days(clock, runs, days, count):
    clock.shift(days * DAY)

    run_clock()

    assert len(runs) == count


def test_gap_counts_from_the_latest_run(clock, runs):
    for _holiday in range(3):
        clock.shift(20 * DAY)
        run_clock()

    assert len(runs) == 3


def test_corrected_clock_resumes_jobs(clock, runs):
    clock.shift(31 * DAY)
    run_clock()

    clock.move_to(NOON + DAY)
    run_clock()

    assert runs == [NOON + DAY]


def test_tick_ends_the_wait(clock, runs):
    clock.shift(90 * DAY)

    call_command("tick")
    run_clock()

    assert len(runs) == 2


def test_server_resumes_after_24_hours(clock, runs):
    clock.shift(90 * DAY)

    keep_running(clock, hours=24)

    assert runs == [NOON + 91 * DAY]


def test_time_switched_off_does_not_count(clock, runs):
    clock.shift(31 * DAY)
    for _day in range(3):
        keep_running(clock, hours=7)
        clock.shift(dt.timedelta(hours=17))
    assert runs == []

    keep_running(clock, hours=3)

    assert len(runs) == 1


def test_clock_set_back_loses_no_waiting_time(clock, runs):
    clock.shift(90 * DAY)
    keep_running(clock, hours=12)
    clock.shift(-10 * DAY)

    keep_running(clock, hours=12)

    assert len(runs) == 1


@pytest.mark.parametrize("is_corrected_between", [True, False])
def test_next_wrong_date_waits_in_full(clock, runs, is_corrected_between):
    clock.shift(31 * DAY)
    keep_running(clock, hours=23)
    if is_corrected_between:
        clock.move_to(NOON)
        run_clock()
        runs.clear()

    clock.move_to(NOON + (32 if is_corrected_between else 365) * DAY)
    keep_running(clock, hours=23)

    assert runs == []


def test_date_changed_during_a_run_stops_it(clock, monkeypatch):
    ran = []
    jobs = {"first": lambda: clock.shift(31 * DAY), "second": lambda: ran.append("second")}
    monkeypatch.setattr(scheduler, "_jobs", jobs)

    call_command("tick", stdout=StringIO())

    assert ran == []
    assert date_check.is_in_doubt()


def test_portal_without_a_last_run_is_not_asked(clock):
    clock.shift(365 * DAY)

    assert not date_check.must_wait()


def test_upgrade_keeps_the_check_off_the_database(django_assert_num_queries):
    maintenance.begin()

    with django_assert_num_queries(0):
        run_clock()


def test_demo_is_not_asked(clock, runs, settings):
    settings.DEMO = True
    clock.shift(90 * DAY)

    run_clock()

    assert len(runs) == 1


def test_sending_and_imports_go_on(clock, runs, monkeypatch):
    done = []
    monkeypatch.setattr(scheduler, "_works", {"import": lambda: done.append("import")})
    clock.shift(31 * DAY)
    send_later(channel="mail", to="reader@example.org", subject="Subject", body="Text", key="date/1")

    call_command("worker", "--once")

    assert runs == []
    assert done == ["import"]
    assert [message.to for message in mail.outbox] == [["reader@example.org"]]


@pytest.mark.parametrize(("is_date_right", "state"), [(False, "sent"), (True, "dropped")])
def test_message_is_not_dropped_by_a_doubtful_date(clock, runs, monkeypatch, is_date_right, state):
    monkeypatch.setattr(kinds, "still_applies", lambda _message: timezone.now() < NOON + 7 * DAY)
    send_later(channel="mail", to="firm@example.org", subject="Tender", body="Text", key="date/2")
    clock.shift(31 * DAY)
    call_command("worker", "--once")
    assert Message.objects.values_list("state", "attempts").get() == ("waiting", 0)

    if is_date_right:
        date_check.accept_date()
        clock.shift(ROUND)
    else:
        clock.move_to(NOON + ROUND)
    run_clock()
    call_command("worker", "--once")

    assert Message.objects.get().state == state


@pytest.mark.usefixtures("cluster", "runs")
def test_followers_digest_is_not_postponed(clock):
    reader = follower("courses")
    due = reader.next_at
    clock.shift(365 * DAY)

    call_command("worker", "--once")

    reader.refresh_from_db()
    assert reader.next_at == due
