"""What the followers of a plan are told: verified reports, decisions about it, its end."""

import datetime as dt

import pytest
import time_machine
from django.utils import timezone

from actionplans.models import PlanProposal
from filing.services import record_change
from persian.jalali import today
from tests.notices.build_follows import an_hour_ago, follower, next_morning
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def noon():
    """What opens at midnight is not told in the first minutes after it."""
    with time_machine.travel(timezone.localtime().replace(hour=12)):
        yield


@pytest.fixture
def plan(db, noon):
    build.cluster()
    made = build.plan(title="بازار وب")
    build.activity(made)
    build.approve(made)
    follower("plan-1403-1")
    return made


def verify(plan, **fields):
    entry = build.entry(plan.activities.get())
    return build.verification(entry, percent=40, at=an_hour_ago(), **fields)


def decide(plan, act, **fields):
    decision = build.adopted_decision(recorded_at=an_hour_ago(), **fields)
    PlanProposal.objects.create(plan=plan, decision=decision, act=act)
    return decision


def test_a_verified_report_is_told_and_one_that_was_returned_is_not(plan):
    verify(plan)
    returned = verify(plan)
    build.verification(returned.entry, verdict="returned", reason="سند نیست")

    [letter] = next_morning()

    assert (letter.body.count("•"), "۴۰" in letter.body) == (1, True)


def test_a_report_that_is_verified_anew_at_this_moment_is_told_the_next_time_alone(plan):
    build.verification(verify(plan).entry, percent=50)

    assert next_morning() == []


def test_decisions_about_the_plan_are_told_and_a_confidential_one_once_it_is_open(plan):
    decide(plan, "amend", text="وزن برنامه تغییر کند.")
    decide(plan, "stop", text="راز", confidential_until=today())
    opened = decide(plan, "amend", text="هدف تازه", confidential_until=today() - dt.timedelta(days=1))

    [letter] = next_morning()

    assert (letter.body.count("•"), "راز" in letter.body) == (2, False)
    assert opened.text in letter.body


def test_the_end_of_a_plan_is_told(plan):
    type(plan).objects.update(state="completed")
    record_change(plan, by=None, old="running", new="completed", at=an_hour_ago())

    assert [letter.subject for letter in next_morning()] == ["برنامه تکمیل شد"]


@pytest.mark.parametrize(
    ("state", "verified", "waiting", "subject"),
    [
        ("completed", 100, 70, "سال تمام شد و آخرین گزارش‌های برنامه در انتظار تأیید است"),
        ("closed", 20, 100, "سال تمام شد و آخرین گزارش‌های برنامه در انتظار تأیید است"),
        ("completed", 100, 100, "برنامه تکمیل شد"),
    ],
)
def test_end_needs_both_figures(plan, state, verified, waiting, subject):
    entry = build.entry(plan.activities.get(), verified)
    build.verification(entry, percent=verified, at=timezone.now() - dt.timedelta(days=30))
    build.entry(entry.activity, waiting)
    type(plan).objects.update(state=state)
    record_change(plan, by=None, old="running", new=state, at=an_hour_ago())

    assert [letter.subject for letter in next_morning()] == [subject]


def test_a_draft_cannot_be_followed(client):
    build.plan()
    assert client.get("/notices/follow/plan-1403-1/").status_code == 404
    assert client.get("/notices/follow/plan-x-1/").status_code == 404
