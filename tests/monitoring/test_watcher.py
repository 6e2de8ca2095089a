"""Who watches the watcher: an outside address that expects its call, and the worker."""

import datetime as dt
import fcntl

import pytest
import time_machine
from django.core import mail
from django.core.mail.backends import locmem
from django.utils import timezone

from ops import checks
from ops.monitoring.dashboard import watch_the_watcher
from ops.monitoring.incidents import ONE_AT_A_TIME

pytestmark = pytest.mark.django_db


def test_the_outside_check_is_called_after_each_look(healthy, minutes, settings, web):
    settings.WATCH_PING_URL = f"{web.url}/ping/uuid"

    minutes(3)

    assert web.calls == [("/ping/uuid", "")] * 3


def test_it_is_not_called_while_news_reach_nobody(healthy, minutes, settings, web, monkeypatch):
    """So whoever expects the call tells that neither mail server takes anything."""

    def refuse(*_letters):
        raise ConnectionRefusedError

    settings.WATCH_PING_URL = f"{web.url}/ping"
    monkeypatch.setattr(locmem.EmailBackend, "send_messages", refuse)

    minutes(5, is_worker_alive=False)

    assert len(web.calls) == 3  # the worker counts as silent after three minutes


def test_the_worker_tells_that_the_watcher_is_silent(healthy, minutes, clock):
    watch_the_watcher()
    assert mail.outbox == []  # nobody has set one up
    minutes(1)
    dead_since = timezone.now()

    for minute in range(8):
        with time_machine.travel(dead_since + dt.timedelta(minutes=minute), tick=False):
            watch_the_watcher()

    assert [letter.subject for letter in mail.outbox] == ["هشدار سامانه: سرویس پایش"]


def test_two_looks_at_once_tell_once(healthy, minutes):
    """A slow mail server may keep one look busy until the next begins."""
    with ONE_AT_A_TIME.held(fcntl.LOCK_EX):
        minutes(5, is_worker_alive=False)
        assert mail.outbox == []

    minutes(1, is_worker_alive=False)
    assert len(mail.outbox) == 1


def test_after_a_night_without_power_the_worker_may_be_the_first(healthy, minutes, clock):
    minutes(2)
    clock.shift(dt.timedelta(hours=9))

    watch_the_watcher()
    minutes(1)
    clock.shift(dt.timedelta(seconds=30))
    watch_the_watcher()

    assert mail.outbox == []


@pytest.mark.parametrize(("url", "found"), [("", []), ("https://ping.example/a", []), ("file:///etc", ["portal.E008"])])
def test_an_address_to_call_is_one_of_the_web(settings, url, found):
    settings.WATCH_URL = url

    assert [error.id for error in checks.addresses_to_call_are_of_the_web(None)] == found
