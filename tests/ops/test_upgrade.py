"""One command from release to release: what it refuses, when pages rest, what it does when a step fails.

``tests/releases`` upgrades what an earlier release stored; here the steps are put in its place.
"""

import os
import signal
import subprocess
import sys
from pathlib import Path

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from core import maintenance
from ops import office
from ops.backups.create import Made
from ops.backups.protection import protected_names
from ops.backups.retention import Backup
from ops.upgrade import processes, runner, steps

ADDS = ["accounts.0007_invited_at"]  # the release before can go on
BREAKS = ["trainings.0007_places_with_their_terms"]


class Upgrade:
    """``missing`` is what the tables lack; ``does`` happens in place of the steps on them."""

    def __init__(self, patch, folder):
        self.missing, self.does, self.seen, self.restored = BREAKS, lambda: "done", [], []
        self.backup = folder / "backup.tar"
        patch.setattr(runner, "make_backup", self.back_up)
        patch.setattr(runner, "QUIET_AFTER", 0)
        patch.setattr(runner, "WHILE_PAGES_GO_ON", [steps.Step("Settings", lambda: self.look("right"))])
        patch.setattr(runner, "ON_THE_TABLES", [steps.Step("Tables", lambda: self.look(self.does()))])
        patch.setattr(runner, "checks", list)
        patch.setattr(runner, "missing_migrations", lambda: self.missing)
        patch.setattr(runner, "restore_backup", lambda place, *_key, **_how: self.restored.append(place))
        patch.setattr(processes, "UNITS", ("portal-of-the-tests.service",))

    def back_up(self):
        self.backup.write_bytes(b"as it was")
        return Made(Backup(timezone.now(), 9, self.backup), uploads=0, rows=1, faults=["An upload is missing."])

    def look(self, said):
        self.seen.append(maintenance.is_resting())
        return said

    def run(self, **options):
        said = []
        runner.upgrade(said.append, **options)
        return [line.split(":")[0] for line in said]


@pytest.fixture
def upgrade(db, backup_folder, monkeypatch, tmp_path):
    return Upgrade(monkeypatch, tmp_path)


def fail():
    raise ValueError("a column is too short")


def test_pages_rest_while_old_code_and_new_tables_do_not_fit(upgrade):
    said = upgrade.run()

    assert said == [
        "Settings",
        "Maintenance page",
        "Backup",
        "  An upload is missing.",
        "Tables",
        "Now restart web and worker.",
    ]
    assert upgrade.seen == [False, True]
    assert maintenance.is_outdated()  # this process is from before


def test_pages_go_on_while_tables_only_get_what_the_release_before_need_not_know(upgrade):
    upgrade.missing = ADDS

    assert upgrade.run() == ["Settings", "Backup", "  An upload is missing.", "Tables", "Now restart web and worker."]
    assert upgrade.seen == [False, False]


def test_a_second_call_does_the_steps_again_and_nothing_else(upgrade):
    upgrade.missing = []

    assert upgrade.run() == ["Settings", "Tables", "Now restart web and worker."]
    assert not upgrade.backup.exists()


@pytest.fixture
def installed_office(settings, monkeypatch):
    settings.PLAIN_HTTP = True
    monkeypatch.setattr(office, "IS_INSTALLED", True)
    monkeypatch.setattr(office, "COMMAND", "cluster-portal")


def test_office_is_told_to_start(upgrade, installed_office):
    said = []

    runner.upgrade(said.append)

    assert said[-1] == "Now start the portal, after stopping it if it still runs: cluster-portal start"


@pytest.mark.parametrize("missing", [ADDS, BREAKS])
def test_failed_office_upgrade_names_start(upgrade, installed_office, missing):
    upgrade.missing = missing
    upgrade.does = fail

    with pytest.raises(runner.UpgradeError, match="previous release again and run: cluster-portal start") as failure:
        upgrade.run()

    assert "still running" not in str(failure.value)


def test_a_step_that_fails_is_taken_back_and_pages_go_on(upgrade):
    upgrade.does = fail

    with pytest.raises(runner.UpgradeError) as failure:
        upgrade.run()

    first, *others = str(failure.value).splitlines()
    assert first == "Tables: ValueError: a column is too short"
    assert others[0].startswith("The database is as it was before the upgrade")
    assert others[-1] == "Fix the problem above and run `.venv/bin/python manage.py upgrade` again."
    assert upgrade.restored == [upgrade.backup]
    assert not maintenance.is_resting()


def test_what_people_wrote_meanwhile_is_not_lost_for_a_step_that_fails(upgrade):
    """Nobody rested, so that the backup is older than the newest rows."""
    upgrade.missing, upgrade.does = ADDS, fail

    with pytest.raises(runner.UpgradeError, match="nothing entered in the meantime is lost"):
        upgrade.run()

    assert upgrade.restored == []


def test_the_page_stays_when_the_way_back_fails_too(upgrade, monkeypatch):
    upgrade.does = fail
    monkeypatch.setattr(runner, "restore_backup", lambda *_file, **_how: fail())

    with pytest.raises(runner.UpgradeError, match="The maintenance page stays"):
        upgrade.run()

    assert maintenance.is_resting()


def test_an_upgrade_after_one_that_was_killed_goes_back_to_the_first_backup(upgrade, tmp_path):
    first = tmp_path / "first.tar"
    first.write_bytes(b"as it was")
    upgrade.does = fail
    maintenance.begin()
    maintenance.note(backup=str(first))
    upgrade.missing = []

    with pytest.raises(runner.UpgradeError):
        upgrade.run()

    assert upgrade.restored == [first]


def test_a_check_that_complains_takes_the_upgrade_back_unless_it_always_did(upgrade, monkeypatch):
    monkeypatch.setattr(runner, "checks", lambda: ["check_files"])
    monkeypatch.setattr(runner, "said_by", lambda _name: complain())

    with pytest.raises(runner.UpgradeError, match="missing files/ab") as complaint:
        upgrade.run()
    assert "manage.py upgrade --despite-checks" in str(complaint.value)
    assert len(upgrade.restored) == 1

    assert upgrade.run(despite_checks=True)[-2:] == [
        "check_files failed, but the upgrade continues",
        "Now restart web and worker.",
    ]


def complain():
    raise steps.ComplaintError("missing files/ab")


def test_warnings_are_printed_with_their_hints(db, settings):
    settings.SMS_GATEWAY = ""
    settings.SECRET_KEY = "short"

    summary, *lines = steps.WHILE_PAGES_GO_ON[0].act().splitlines()

    assert summary.startswith("System check identified")
    assert any("Your SECRET_KEY has less than" in line for line in lines)
    assert any("HINT:" in line and "SMS_GATEWAY" in line for line in lines)


def test_every_command_that_checks_what_is_stored_is_run():
    assert steps.checks() == ["check_certificates", "check_files", "check_minutes", "verify_editions"]


def test_a_release_that_does_not_know_the_page_has_to_be_stopped_first(upgrade):
    upgrade.missing = [runner.OBEYS_SINCE, *BREAKS]

    with pytest.raises(runner.UpgradeError, match=r"Stop web and worker, then run: .*manage"):
        upgrade.run()
    assert upgrade.seen == []

    assert "Tables" in upgrade.run(is_stopped=True)


def test_another_machine_that_does_not_see_the_page_has_to_be_stopped_first(upgrade, monkeypatch):
    monkeypatch.setattr(runner, "has_several", lambda: True)
    monkeypatch.setattr(runner, "OTHER_MACHINES", "SELECT '10.0.0.2'")

    with pytest.raises(runner.UpgradeError, match=r"10\.0\.0\.2\. Nothing was changed\. Stop the portal there"):
        upgrade.run()
    assert (upgrade.seen, maintenance.read()) == ([], None)


@pytest.mark.postgresql
def test_the_connections_of_this_machine_are_not_taken_for_another(upgrade, monkeypatch):
    monkeypatch.setattr(runner, "has_several", lambda: True)

    assert "Tables" in upgrade.run()


def test_a_database_of_a_later_release_is_refused(upgrade):
    MigrationRecorder(connection).record_applied("council", "0999_later")

    with pytest.raises(CommandError, match=r"The database is from a later release than this one.*council\.0999_later"):
        call_command("upgrade")
    assert upgrade.seen == []


@pytest.mark.postgresql
def test_without_the_right_to_make_a_database_nothing_begins(upgrade):
    with connection.cursor() as cursor:
        cursor.execute("CREATE ROLE weak; GRANT SELECT ON ALL TABLES IN SCHEMA public TO weak; SET ROLE weak")

    with pytest.raises(runner.UpgradeError, match='ALTER ROLE "weak" CREATEDB'):
        upgrade.run()
    assert upgrade.seen == []


def test_two_upgrades_do_not_meet(upgrade):
    with runner.alone(), pytest.raises(runner.UpgradeError, match="Another upgrade or restore is running"):
        upgrade.run()


def test_it_is_called_by_the_user_of_the_portal(upgrade, monkeypatch):
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    monkeypatch.setattr(Path, "owner", lambda _path: "portal")

    with pytest.raises(runner.UpgradeError, match="sudo -u portal"):
        upgrade.run()


SYSTEMCTL = """#!/bin/sh
echo WorkingDirectory={folder}
echo ActiveState=active
if kill -0 {pid} 2>/dev/null; then echo MainPID={pid}; else echo MainPID=1; fi
"""


def test_who_is_stopped_needs_no_restart(tmp_path, monkeypatch):
    """`setup.sh` is about to start both, and so is whoever stopped them."""
    program = tmp_path / "systemctl"
    program.write_text(
        f"#!/bin/sh\necho WorkingDirectory={settings.BASE_DIR}\necho ActiveState=inactive\necho MainPID=0\n"
    )
    program.chmod(0o700)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")

    assert processes.begin_anew() == "Web and worker are stopped; they can be started now."


@pytest.mark.parametrize("folder", [settings.BASE_DIR, "/srv/another-portal"])
def test_web_and_worker_of_this_folder_begin_anew_where_systemd_has_them(folder, tmp_path, monkeypatch):
    monkeypatch.setattr(processes, "LOOK", 0.01)
    program = tmp_path / "systemctl"
    running = subprocess.Popen([sys.executable, "-c", "import signal; signal.pause()"])
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # a process that ended is gone at once, as under systemd
    try:
        program.write_text(SYSTEMCTL.format(folder=folder, pid=running.pid))
        program.chmod(0o700)
        monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")

        said = processes.begin_anew()
    finally:
        running.kill()
        running.wait()
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)

    is_ours = folder == settings.BASE_DIR
    assert said == ("Web and worker have restarted." if is_ours else "Now restart web and worker.")


def test_backup_is_protected(upgrade):
    upgrade.run()
    assert protected_names() == {upgrade.backup.name}
