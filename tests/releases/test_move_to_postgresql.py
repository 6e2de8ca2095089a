"""A portal of the last release moves from SQLite to PostgreSQL and to a new host name, by the operator's commands."""

import os
import subprocess
import sys

import pytest
from django.conf import settings
from django.db import connection

from core.env_file import values_in
from ops.backups import postgresql
from tests import clock
from tests.live import database_url
from tests.releases import stored

pytestmark = [pytest.mark.postgresql, pytest.mark.long, pytest.mark.django_db]
CHECKS = ["check_certificates", "check_files", "check_minutes", "verify_editions"]


@pytest.fixture
def empty_database():
    name = f"{connection.settings_dict['NAME']}_moved"
    with postgresql.connected("postgres") as server:
        postgresql.create(server, name)
        yield name
        postgresql.drop(server, name)


def manage(folder, *words):
    environment = {"PATH": os.environ["PATH"], "PORTAL_FOLDER": str(folder), clock.OFFSET: os.environ[clock.OFFSET]}
    environment["DJANGO_SETTINGS_MODULE"] = "tests.live_settings"
    command = [sys.executable, settings.BASE_DIR / "manage.py", *words]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def test_a_database_that_was_not_upgraded_is_refused(tmp_path, empty_database):
    stored.restore_sqlite(stored.RELEASES / "2b71e74e", "used", tmp_path).rename(tmp_path / "db.sqlite3")
    (tmp_path / ".env").write_text("DEBUG=1\n")
    url = database_url().replace(connection.settings_dict["NAME"], empty_database)

    assert "upgrade` first" in manage(tmp_path, "move_to_postgresql", url)[1]


def test_a_stored_release_moves_and_passes_every_check(tmp_path, empty_database):
    release = stored.RELEASES / "3ce93a35"
    stored.restore_sqlite(release, "used", tmp_path).rename(tmp_path / "db.sqlite3")
    stored.unpack(release / "used-media.tar.gz", tmp_path)
    (tmp_path / ".env").write_text("DEBUG=1\nSITE_URL=https://new-name.example\n")
    url = database_url().replace(connection.settings_dict["NAME"], empty_database)
    status, output = manage(tmp_path, "upgrade", "--stopped")
    assert status == 0, output

    status, output = manage(tmp_path, "move_to_postgresql", url)

    assert status == 0, output
    assert [line.partition(":")[0] for line in output.splitlines() if line.endswith(": passes")] == CHECKS
    assert output.index("Creating the") < output.index("Copying and") < output.index(f"Check 1 of {len(CHECKS)}")
    assert values_in((tmp_path / ".env").read_text())["DATABASE_URL"] == url
    with postgresql.connected(empty_database) as moved:
        (firms,) = moved.execute("SELECT count(*) FROM members_firm").fetchone()
        next_key, last_key = moved.execute(
            "SELECT nextval(pg_get_serial_sequence('members_firm', 'id')), max(id) FROM members_firm"
        ).fetchone()
        disabled = moved.execute("SELECT tgname FROM pg_trigger WHERE tgenabled = 'D'").fetchall()
    assert (firms > 50, next_key > last_key, disabled) == (True, True, [])

    (tmp_path / ".env").write_text("DEBUG=1\n")
    assert "already contains data" in manage(tmp_path, "move_to_postgresql", url)[1]
