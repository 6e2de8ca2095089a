"""One row that the clock cannot deal with stops nothing else: it is set aside, told to staff, and tried again."""

import datetime as dt
from functools import partial
from types import SimpleNamespace

import pytest
import time_machine
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.services import vouch_for
from accounts.services.retention import forget
from council.models import InstitutionAgent
from post.models import Message, SetAside
from post.services import message
from post.tasks import clock, heartbeat
from post.tasks.failed_jobs import do_each, name_of_message, write_letters
from tests.support import build

pytestmark = pytest.mark.django_db
User = get_user_model()


@pytest.fixture
def only_forgetting(monkeypatch):
    monkeypatch.setattr(clock, "_jobs", {"forget what signing in needs no longer": forget})


def signed_up(address, days_ago):
    """Somebody who never typed the code."""
    with time_machine.travel(timezone.now() - dt.timedelta(days=days_ago), tick=False):
        form = {"full_name": "کسی", "password1": "a fresh long phrase", "login": address}
        Client().post(reverse("account_signup"), form)
    return User.objects.find(address)


def test_an_appointed_person_who_never_confirmed_stops_no_tick(client, staff, only_forgetting):
    appointed, other = signed_up("appointed@example.org", 4), signed_up("other@example.org", 4)
    InstitutionAgent.objects.create(institution=build.institution(), user=appointed)

    call_command("tick")  # ends with SystemExit where something failed
    call_command("tick")

    assert not User.objects.filter(pk=other.pk).exists()
    aside = SetAside.objects.get()
    assert (aside.row, aside.problem, aside.tries) == (f"accounts.user/{appointed.pk}", "ProtectedError", 1)
    client.force_login(staff)
    listed = client.get(reverse("admin:post_setaside_changelist"))
    assert "پاک‌سازی اطلاعات منقضی‌شده ورود" in listed.text
    assert reverse("admin:post_setaside_changelist") in client.get(reverse("admin:index")).text


def test_what_was_mended_is_told_no_longer(only_forgetting):
    appointed = signed_up("appointed@example.org", 4)
    InstitutionAgent.objects.create(institution=build.institution(), user=appointed)
    call_command("tick")

    vouch_for(appointed)
    with time_machine.travel(timezone.now() + dt.timedelta(minutes=12), tick=False):
        call_command("tick")

    assert SetAside.objects.count() == 0


def test_a_row_rests_longer_each_time_and_is_free_once_it_went_well():
    seen = []

    def work(row):
        seen.append(row)
        return 1 / (len(seen) - 3)  # the third try fails

    start = timezone.now()
    rests = []
    for minutes in (0, 0.5, 1.1, 3, 7):
        with time_machine.travel(start + dt.timedelta(minutes=minutes), tick=False):
            do_each("job", ["a"], lambda row: work(row) if len(seen) > 1 else work(row) / 0)
            rests.append(SetAside.objects.values_list("tries", flat=True).first())

    assert (rests, len(seen)) == ([1, 1, 2, 2, 3], 3)
    with time_machine.travel(start + dt.timedelta(minutes=30), tick=False):
        assert do_each("job", ["a"], work) == [1]
    assert SetAside.objects.count() == 0


def test_those_that_rest_take_nobodys_turn():
    def work(row):
        return 1 / row

    assert [do_each("job", [0, 1, 2], work, at_once=1) for _step in range(2)] == [[], [1]]


def test_a_letter_that_cannot_be_written_stops_no_other(caplog):
    def letter(address):
        return message(channel="mail", to=address, subject="س" * (300 if "bad" in address else 3), body="", key=address)

    write_letters("letters", ["a@example.org", "bad@example.org", "b@example.org"], letter)

    assert set(Message.objects.values_list("to", flat=True)) == {"a@example.org", "b@example.org"}
    assert SetAside.objects.get().row == name_of_message(letter("bad@example.org"))
    assert "example" not in SetAside.objects.get().row


def test_a_job_that_fails_as_a_whole_is_told_until_it_goes_well(monkeypatch, capsys):
    monkeypatch.setattr(clock, "_jobs", {"bad": lambda: 1 / 0})
    with pytest.raises(SystemExit):
        call_command("tick")
    assert SetAside.objects.values_list("job", "row", "problem").get() == ("bad", "", "ZeroDivisionError")

    monkeypatch.setattr(clock, "_jobs", {"bad": lambda: None})
    call_command("tick")
    assert SetAside.objects.count() == 0


def test_staff_have_it_tried_again_at_once(client, staff):
    do_each("job", ["a"], lambda row: 1 / 0)
    client.force_login(staff)
    aside = SetAside.objects.get()

    client.post(reverse("admin:post_setaside_changelist"), {"action": "try_now", "_selected_action": [aside.pk]})

    assert do_each("job", ["a"], str) == ["a"]


def test_a_clock_that_gets_on_slowly_is_not_taken_for_a_standstill(monkeypatch):
    """After a long pause each job takes a quarter of an hour; whoever watches ends what stands still for longer."""
    now, seen = [0.0], []
    monkeypatch.setattr(heartbeat, "time", SimpleNamespace(monotonic=lambda: now[0]))
    monkeypatch.setattr(heartbeat, "_moved", {})

    def work(*_row):
        now[0] += 15 * 60
        seen.append(heartbeat.is_moving())

    rows = partial(do_each, "rows", range(3), work)
    monkeypatch.setattr(clock, "_jobs", {"one": work, "two": work, "rows": rows})
    heartbeat.move()
    call_command("tick")

    assert seen == [True] * 5
