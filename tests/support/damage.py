"""Ways in which a disk damages an SQLite database, and an office's own database to try them on."""

import sqlite3
from contextlib import closing, contextmanager
from pathlib import Path

from django.db import connection

from tests.support import prepared_databases

PAGE = 4096


def query(file, text, *values):
    with closing(sqlite3.connect(file, isolation_level=None)) as database:
        return [row[0] for row in database.execute(text, values)]


def overwrite(file, offset, content):
    with file.open("r+b") as out:
        out.seek(offset)
        out.write(content)


def root_page(file, name):
    (number,) = query(file, "SELECT rootpage FROM sqlite_master WHERE name = ?", name)
    return (number - 1) * PAGE


def zero_table(file):
    """Most pages still work, but no backup can be made."""
    overwrite(file, root_page(file, "post_setaside"), bytes(PAGE))


def miscount_free_pages(file):
    """No record is touched, so a backup succeeds."""
    overwrite(file, 36, (12345).to_bytes(4))


def lose_index_write(file):
    """The table has a note that its index lacks. A backup succeeds, and holds the same fault."""
    index = root_page(file, "notes_text")
    page = file.read_bytes()[index : index + PAGE]
    write_note(file, "not indexed")
    overwrite(file, index, page)


def truncate(file):
    file.write_bytes(file.read_bytes()[: 20 * PAGE])


def zero_header(file):
    overwrite(file, 0, bytes(PAGE))


def garble_format(file):
    overwrite(file, 47, b"\xff")


def garble_schema(file):
    """SQLite's error then quotes bytes that are not UTF-8."""
    file.write_bytes(file.read_bytes().replace(b"CREATE TABLE", b"CREATE \xff\xfeBLE"))


def empty(file):
    file.write_bytes(b"")


def remove(file):
    file.unlink()


def leave_no_tables(file):
    """As when a program opened it while it was missing."""
    file.unlink()
    query(file, "PRAGMA journal_mode = WAL")


@contextmanager
def own_database(file):
    """Connect to a copy of the tests' database, which has a table of notes. The connection starts closed."""
    before = connection.settings_dict["NAME"]
    with connection.cursor() as cursor:
        cursor.execute("VACUUM INTO %s", [str(file)])
    query(file, "PRAGMA journal_mode = WAL")
    query(file, "CREATE TABLE notes (text)")
    query(file, "CREATE INDEX notes_text ON notes (text)")
    prepared_databases.use(file)
    try:
        yield Path(file)
    finally:
        prepared_databases.use(before)


def write_note(file, text):
    query(file, "INSERT INTO notes VALUES (?)", text)


def notes(file):
    assert query(file, "PRAGMA integrity_check") == ["ok"]
    return query(file, "SELECT text FROM notes ORDER BY rowid")
