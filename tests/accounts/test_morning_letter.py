"""Who has a desk reads in the morning what was added there, and once a week what goes on waiting."""

import datetime as dt

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from accounts.notifications import morning
from accounts.registries import waiting
from accounts.registries.waiting import WaitingItem
from post.delivery import deliver_due
from post.models import Message
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
FIRST = dt.datetime(2026, 12, 19, 8, 5, tzinfo=dt.timezone(dt.timedelta(hours=3, minutes=30)))


@pytest.fixture
def queue(monkeypatch):
    """The only queue of the desk: its length stands in ``queue["length"]``."""
    queue = {"length": 0}

    def items(user):
        news = WaitingItem(5, "Next meeting", "/admin/meeting/", is_task=False)
        return [
            WaitingItem(queue["length"], "Applications to review", "/admin/review/", "the oldest since Monday"),
            news,
        ]

    monkeypatch.setattr(waiting, "_providers", [(1, items)])
    return queue


def letters_of(person, moment, queue, length):
    """How many letters the person has after the clock ran at this moment, twice."""
    queue["length"] = length
    with time_machine.travel(moment, tick=False):
        morning.write_letters()
        morning.write_letters()
    return Message.objects.filter(to=person.email).count()


def test_a_letter_comes_when_more_waits_than_the_day_before_and_else_once_a_week(staff, queue):
    lengths = [0, 3, 3, 1, 2, 2, 2, 2, 2, 2, 2, 2, 0, 0]
    days = [FIRST + dt.timedelta(days=number) for number in range(len(lengths))]

    counts = [letters_of(staff, day, queue, length) for day, length in zip(days, lengths, strict=True)]

    assert counts == [0, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 3, 3, 3]


def test_the_letter_names_what_waits_and_leads_to_it(facilitator, queue):
    letters_of(facilitator, FIRST, queue, 3)

    body = Message.objects.get(to=facilitator.email).body
    assert "Applications to review: ۳\nthe oldest since Monday\nhttps://portal.example/admin/review/" in body
    assert "https://portal.example/admin/\n" in body
    assert "Next meeting" not in body


def test_nobody_is_written_to_before_eight_and_nobody_without_a_desk(staff, firm_a, queue):
    early = FIRST.replace(hour=7)
    assert timezone.localtime(early).hour == 7

    assert letters_of(staff, early, queue, 3) == 0
    assert letters_of(firm_a, FIRST, queue, 3) == 0


def test_everybody_who_must_act_reads_it(staff, facilitator, queue):
    letters_of(staff, FIRST, queue, 1)

    assert set(Message.objects.values_list("to", flat=True)) == {staff.email, facilitator.email}


def test_so_does_who_has_work_here_without_a_desk_of_staff(firm_a, queue, monkeypatch):
    monkeypatch.setattr(waiting, "_people", [lambda: [firm_a.pk]])

    assert letters_of(firm_a, FIRST, queue, 1) == 1
    assert "https://portal.example/accounts/\n" in Message.objects.get().body


def test_a_summary_that_could_not_leave_on_its_day_is_dropped(staff, queue):
    letters_of(staff, FIRST, queue, 1)

    with time_machine.travel(FIRST + dt.timedelta(days=1)):
        assert deliver_due() == 0
    assert Message.objects.get().state == "dropped"


def test_unchanged_digest_is_not_repeated(supervisor, queue):
    weeks = enumerate([3, 3, 3, 2, 2, 4])
    counts = [letters_of(supervisor, FIRST + dt.timedelta(weeks=week), queue, length) for week, length in weeks]
    assert counts == [1, 1, 1, 2, 2, 3]


def test_dropped_digest_is_sent_again(supervisor, queue):
    letters_of(supervisor, FIRST, queue, 1)
    deliver_due()
    assert letters_of(supervisor, FIRST + dt.timedelta(weeks=1), queue, 1) == 2


def test_digest_can_be_switched_off(client, staff, queue):
    client.force_login(staff)
    submit_form(client, "/en/accounts/digest/", button="Turn off the summary")
    assert letters_of(staff, FIRST, queue, 1) == 0
    submit_form(client, "/en/accounts/digest/", button="Turn on the summary")
    assert letters_of(staff, FIRST, queue, 1) == 1


def test_link_only_switches_digest_off(staff, queue):
    letters_of(staff, FIRST, queue, 1)
    url, client = Message.objects.get().stop_url, Client(enforce_csrf_checks=True)
    assert not client.get(url).context["is_off"]
    assert client.post(f"{url[:-2]}/").status_code == 404

    client.post(url, {"turn_on": "1"})

    assert client.get(url).context["is_off"]
    with time_machine.travel(FIRST):
        assert deliver_due() == 0
