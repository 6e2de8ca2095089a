"""The SQLite backend maps its file into memory and notices when the file is replaced."""

import pytest
from django.db import connection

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
