"""The migrated database: made once, kept, and copied for each process of the tests.

Migrating takes a minute, copying a few milliseconds. On SQLite the file lies in ``.run/tests`` under a digest of all
that it is made from; on PostgreSQL it is a template in the server of the tests, under the same digest.
"""

import ast
import fcntl
import gzip
import hashlib
import shutil
from contextlib import closing, contextmanager
from pathlib import Path

from django.core.management import call_command
from django.db import connection

ROOT = Path(__file__).resolve().parent.parent
KEPT = ROOT / ".run" / "tests"
PREFIX = "portal_migrated_"


def make_database():
    """Connect this process to a migrated database of its own; gives the name of the one it would use otherwise."""
    before = connection.settings_dict["NAME"]
    if connection.vendor == "sqlite":
        own = connection.settings_dict["TEST"]["NAME"]
        shutil.copyfile(migrated_file(), own)
        use(own)
    else:
        connection.settings_dict["TEST"]["TEMPLATE"] = migrated_template()
        use(connection.creation._create_test_db(verbosity=0, autoclobber=True))
    connection.ensure_connection()
    return before


def use(name):
    connection.close()
    connection.settings_dict["NAME"] = str(name)


def migrated_file():
    return kept_file("migrated", lambda: migrate(connection.settings_dict["TEST"]["NAME"]))


def upgraded_file(stored):
    """A database of an earlier release, whose packed file is ``stored``, with the migrations since."""

    def upgrade():
        own = Path(connection.settings_dict["TEST"]["NAME"]).with_name("upgraded.sqlite3")
        own.write_bytes(gzip.decompress(stored.read_bytes()))
        before = connection.settings_dict["NAME"]
        use(own)
        call_command("migrate", verbosity=0)
        close_whole(before)
        return own

    return kept_file("upgraded", upgrade)


def kept_file(kind, make):
    """Whoever comes first makes it while the other processes wait; ``make()`` gives a file to copy."""
    file = KEPT / f"{kind}-{digest()}.sqlite3"
    with alone():
        if not file.exists():
            for old in KEPT.glob(f"{kind}-*"):
                old.unlink()
            shutil.copyfile(make(), file.with_suffix(".new"))
            file.with_suffix(".new").rename(file)
    return file


def migrated_template():
    """The name of the kept database, like the file of SQLite."""
    name = PREFIX + digest()
    with alone(), connection._nodb_cursor() as cursor:
        cursor.execute("SELECT datname FROM pg_database WHERE datname LIKE %s", [PREFIX + "%"])
        kept = {row[0] for row in cursor.fetchall()}
        if name not in kept:
            for old in kept:
                cursor.execute(f'DROP DATABASE "{old}"')
            own = connection.settings_dict["TEST"]["NAME"]
            migrate(own)
            cursor.execute(f'ALTER DATABASE "{own}" RENAME TO "{name}"')
    return name


def migrate(name):
    """Make the database ``name`` as ``manage.py migrate`` does."""
    before = connection.settings_dict["NAME"]
    connection.creation.create_test_db(verbosity=0, autoclobber=True, serialize=False)
    close_whole(before)
    return name


def close_whole(before):
    """Leave the database with all that was written in its one file, and go back to ``before``."""
    if connection.vendor == "sqlite":
        with closing(connection.cursor()) as cursor:
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    use(before)


@contextmanager
def alone():
    KEPT.mkdir(parents=True, exist_ok=True)
    with (KEPT / f"lock-{connection.vendor}").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def digest():
    """Of the migrations, of the project's modules that they import, and of the pinned libraries."""
    migrations = sorted(ROOT.glob("*/migrations/*.py"))
    modules = {path for migration in migrations for path in imported(migration)}
    files = [ROOT / "requirements.txt", *migrations, *sorted(modules)]
    return hashlib.sha256(b"\0".join(file.read_bytes() for file in files)).hexdigest()[:16]


def imported(path):
    """The project's own files that the module at ``path`` imports by name."""
    for node in ast.walk(ast.parse(path.read_bytes())):
        names = [alias.name for alias in node.names] if isinstance(node, ast.Import | ast.ImportFrom) else []
        modules = [node.module] if isinstance(node, ast.ImportFrom) else names
        for module in modules:
            file = ROOT / f"{module.replace('.', '/')}.py"
            if file.exists():
                yield file
