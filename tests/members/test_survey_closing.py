"""A survey closes by itself, but never without warning."""

import datetime as dt

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone, translation

from members.hooks.return_queues import waiting_items
from members.models import ReturnRound
from members.notifications.message_kinds import survey_is_closing
from members.services.returns import move_due_day
from persian.jalali import format_day, today
from post.models import Message
from post.tasks import clock
from tests.members import build_firms

pytestmark = pytest.mark.django_db
DAY = dt.timedelta(days=1)


@pytest.fixture
def survey(staff):
    return build_firms.return_round(due_on=today())


def run_on(day):
    with time_machine.travel(timezone.now() + day * DAY):
        clock.jobs()["closing of surveys"]()
    return ReturnRound.objects.get()


def test_closes_30_days_after_deadline(survey, staff, firm_a):
    assert run_on(15).warned_on is None
    assert run_on(16).warned_on
    assert run_on(29).is_open
    assert run_on(30).closed_on == survey.due_on + 30 * DAY
    assert Message.objects.get().owner == staff


def test_late_warning_leaves_14_days(survey):
    assert run_on(200).is_open
    assert run_on(213).is_open
    assert not run_on(214).is_open


def test_staff_see_the_closing_day(client, survey, staff):
    run_on(20)
    client.force_login(staff)

    with translation.override("en"):
        text = f"closes automatically on {format_day(today() + 34 * DAY)}"
        assert text in waiting_items(staff)[-1].title
        assert text in client.get(reverse("admin:members_returnround_change", args=[survey.pk])).text


def test_new_deadline_needs_new_warning(survey, staff):
    run_on(16)
    assert survey_is_closing(Message.objects.get())

    move_due_day(return_round=survey, due_on=today() + 20 * DAY, by=staff)

    assert not survey_is_closing(Message.objects.get())
    assert run_on(50).is_open
    assert Message.objects.count() == 2
    assert not run_on(64).is_open


def test_former_staff_are_not_warned(survey, staff):
    run_on(16)

    staff.groups.clear()

    assert not survey_is_closing(Message.objects.get())
