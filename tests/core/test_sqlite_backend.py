"""The SQLite backend maps its file into memory and notices when the file is replaced."""

import os
import subprocess
import sys
from urllib.parse import quote

import pytest
from django.conf import settings
from django.db import connection

from actionplans.models import ProgressEntry
from core.db.sqlite3.base import DatabaseWrapper

pytestmark = [pytest.mark.sqlite, pytest.mark.django_db]


def test_the_file_is_memory_mapped():
    with connection.cursor() as cursor:
        assert cursor.execute("PRAGMA mmap_size").fetchone() == (2**30,)


def test_a_connection_is_unusable_once_its_file_is_replaced(tmp_path):
    database, restored = tmp_path / "db.sqlite3", tmp_path / "restored.sqlite3"
    opened = DatabaseWrapper(connection.settings_dict | {"NAME": str(database)})
    opened.ensure_connection()
    restored.touch()
    before = opened.is_usable()

    restored.replace(database)
    after = opened.is_usable()
    opened.close()

    assert (before, after) == (True, False)


def test_query_uses_a_stored_partial_index():
    with connection.cursor() as cursor:
        cursor.execute("DROP INDEX progressentry_unseen")
        cursor.execute("CREATE INDEX as_stored ON actionplans_progressentry (activity_id) WHERE NOT is_seen")

    assert "as_stored" in ProgressEntry.objects.filter(is_seen=False).order_by().values("activity").explain()


def run_checks_on(url):
    """Every command begins with these checks."""
    environment = {"ENV_FILE": os.devnull, "DEBUG": "1", "DATABASE_URL": url}
    command = [sys.executable, settings.BASE_DIR / "manage.py", "check"]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)


def test_checks_create_no_lost_file(tmp_path):
    result = run_checks_on(f"sqlite:///{tmp_path}/db.sqlite3")

    assert result.returncode == 0, result.stderr
    assert list(tmp_path.iterdir()) == []


def test_checks_need_no_postgresql_server(tmp_path):
    result = run_checks_on(f"postgres://portal@{quote(str(tmp_path), safe='')}/portal")

    assert result.returncode == 0, result.stderr
