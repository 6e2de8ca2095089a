"""The watcher as the machine's clock calls it, minute by minute, and small servers on 127.0.0.1 for its letters."""

import datetime as dt
from pathlib import Path

import pytest
import time_machine
from django.core.management import call_command
from django.utils import timezone

from ops.backups.retention import Backup
from ops.monitoring import commands, health_checks, probes
from ops.monitoring.readings import LOOKS
from post.tasks import heartbeat
from tests.monitoring.web_server import WebServer

NOON = dt.datetime(2026, 12, 23, 12, 0, tzinfo=dt.UTC)


@pytest.fixture
def clock():
    with time_machine.travel(NOON, tick=False) as traveller:
        yield traveller


@pytest.fixture(autouse=True)
def systemd_units(monkeypatch):
    """The monitor runs on a server that has the portal's units."""
    monkeypatch.setattr(commands, "WEB_UNIT", Path(__file__))


@pytest.fixture(autouse=True)
def web_server(monkeypatch):
    """What the watcher meets at this machine's HTTPS: by itself nobody. ``web_server["ends"]`` is a certificate's."""
    found = {}

    def certificate_end(_port, _name):
        if "ends" not in found:
            raise ConnectionRefusedError
        return found["ends"]

    monkeypatch.setattr(probes, "certificate_end", certificate_end)
    monkeypatch.setattr(probes, "page_status", lambda: found.get("status", 200) if "ends" in found else 0)
    return found


@pytest.fixture
def healthy(clock, administrator, monkeypatch):
    """A portal in which nothing is wrong, as long as its worker shows life; gives the administrator."""
    monkeypatch.setattr(health_checks, "last_backup", lambda: Backup(timezone.now(), 1, Path()))
    heartbeat.show_life()
    return administrator


@pytest.fixture
def minutes(clock, capsys):
    """``minutes(5)``: so many minutes pass, with a look of the watcher in each; the worker lives unless it is dead."""

    def pass_by(count, *, is_worker_alive=True):
        for _minute in range(count):
            clock.shift(dt.timedelta(minutes=1))
            if is_worker_alive:
                heartbeat.show_life()
            try:
                call_command("watch")
            except SystemExit:
                capsys.readouterr()
        return timezone.now()

    return pass_by


@pytest.fixture
def hours(clock):
    """``hours(26)``: so many hours pass in which machine and watcher go on."""

    def pass_by(count):
        clock.shift(dt.timedelta(hours=count))
        with LOOKS.change() as kept:
            kept["looked_at"] = timezone.now().timestamp()

    return pass_by


@pytest.fixture
def web():
    """A server that keeps what was sent to it: ``web.calls`` are pairs of path and text."""
    with WebServer() as server:
        yield server
