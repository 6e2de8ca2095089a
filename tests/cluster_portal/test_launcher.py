"""When ``cluster-portal start`` runs the nightly job, and which commands the status page advises."""

import datetime as dt
import os
import sys

import pytest
from django.utils import timezone

from cluster_portal import launcher
from core import maintenance
from ops.backups.results import COPY, record_result
from ops.backups.retention import Backup
from ops.backups.settings_file import settings_in_use
from ops.monitoring import commands
from ops.monitoring.health_checks import read_all
from tests.support.backup_files import write_backup_file


@pytest.fixture
def nightly(settings, tmp_path):
    settings.BACKUP_ROOT = tmp_path
    job = launcher.Nightly(dict(os.environ), [sys.executable, "-c", "raise SystemExit(1)"])
    yield job
    job.stop()


@pytest.fixture
def backup_file(tmp_path):
    return write_backup_file(tmp_path, settings=settings_in_use())


def test_failure_is_retried_hourly(nightly, capsys):
    now = timezone.now()
    nightly.tick(now)
    nightly.running.children[0].wait()
    nightly.tick(now + dt.timedelta(minutes=59))
    assert nightly.running is None
    assert "nightly job failed" in capsys.readouterr().err
    nightly.tick(now + dt.timedelta(minutes=60))
    assert nightly.running


@pytest.mark.parametrize(("hours", "runs"), [(23, False), (24, True)])
def test_recent_backup_is_enough(nightly, backup_file, monkeypatch, hours, runs):
    now = timezone.now()
    monkeypatch.setattr(launcher, "last_backup", lambda: Backup(now - dt.timedelta(hours=hours), 1, backup_file))
    nightly.tick(now)
    assert bool(nightly.running) == runs


@pytest.mark.parametrize(("results", "runs"), [([], True), ([""], False), (["unplugged"], False)])
def test_new_second_copy_is_made_at_once(nightly, backup_file, monkeypatch, settings, tmp_path, results, runs):
    settings.BACKUP_ROOT = tmp_path
    settings.BACKUP_COPY = "/media/usb"
    monkeypatch.setattr(launcher, "last_backup", lambda: Backup(timezone.now(), 1, backup_file))
    for problem in results:
        record_result(COPY, problem)
    nightly.tick(timezone.now())
    assert bool(nightly.running) == runs


def test_job_waits_for_maintenance(nightly, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    maintenance.begin()
    nightly.tick(timezone.now())
    assert nightly.running is None


def test_failed_start_does_not_raise(nightly, tmp_path, capsys):
    nightly.command = [str(tmp_path / "missing")]
    nightly.tick(timezone.now())
    assert "could not start" in capsys.readouterr().err


def test_advice_fits_the_installation(db, monkeypatch, tmp_path):
    monkeypatch.setattr(commands, "WEB_UNIT", tmp_path / "web.service")
    advice = {reading.name: reading.command for reading in read_all()}
    assert advice["backup"].endswith("manage.py nightly")
    assert [command for command in advice.values() if "ctl " in command] == []
    commands.WEB_UNIT.touch()
    assert any("systemctl start cluster-portal-backup" in reading.command for reading in read_all())
