"""What users of an earlier release stored, opened by today's code on the engine of this run.

The files lie in ``tests/data/releases/<release>/``: ``sample`` is the sample year as `make run` loads it, ``used`` a
database that was worked in through the pages. PostgreSQL has ``sample`` only.
"""

import gzip
import hashlib
import re
import tarfile
from contextlib import contextmanager
from decimal import Decimal
from importlib import import_module
from io import StringIO
from pathlib import Path
from typing import NamedTuple

import pytest
from django.conf import settings
from django.core.cache import cache
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations import RunSQL

from core import maintenance
from tests.support import prepared_databases
from trainings.models import Certificate

RELEASES = Path(__file__).resolve().parent.parent / "data" / "releases"
NUMBERS = {"bigint", "integer", "smallint", "numeric", "decimal", "bool", "boolean", "real", "double precision"}

# The server counts rows by itself within minutes; what is planned until then is planned for tables that nobody counted.
AS_JUST_LOADED = """
DO $$ DECLARE name text; BEGIN
    FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' LOOP
        EXECUTE format('ALTER TABLE public.%I SET (autovacuum_enabled = false)', name);
    END LOOP;
    UPDATE pg_class SET relpages = 0, reltuples = -1 WHERE relnamespace = 'public'::regnamespace AND relkind = 'r';
END $$;
"""


SCHEMA = {
    "sqlite": "SELECT type, name, sql FROM sqlite_master WHERE name NOT LIKE 'sqlite_%'",  # its statistics
    "postgresql": """
        SELECT 'column', table_name || '.' || column_name,
            concat_ws(' ', data_type, character_maximum_length, is_nullable, is_identity, column_default)
        FROM information_schema.columns WHERE table_schema = 'public'
        UNION ALL SELECT 'rule', conrelid::regclass || '.' || conname, pg_get_constraintdef(oid)
        FROM pg_constraint WHERE connamespace = 'public'::regnamespace
        UNION ALL SELECT 'index', indexname, indexdef FROM pg_indexes WHERE schemaname = 'public'
        UNION ALL SELECT 'function', proname, prosrc FROM pg_proc WHERE pronamespace = 'public'::regnamespace
        UNION ALL SELECT 'trigger', tgrelid::regclass || '.' || tgname, pg_get_triggerdef(oid)
        FROM pg_trigger WHERE NOT tgisinternal""",
}


WRITTEN_ANEW = re.compile(r"::(?:character varying|text)(?:\[\])?|[()]")  # when PostgreSQL reads its own dump
# SQLite reads a fraction as the same number under both casts. Django 5.2 wrote the first, and 6.1 writes the second.
FRACTION_CAST = re.compile(r"(CAST\('\d+\.\d+' AS) NUMERIC")


class Opened(NamedTuple):
    """What came of an earlier release's database."""

    commit: str  # of the release
    new: dict  # the schema of a new portal
    stood: dict  # the sums of its tables before
    failure: str  # what the upgrade said when one of its migrations had failed, if it was to fail first
    then: dict  # the sums after that
    said: list  # what the upgrade said


@contextmanager
def opened(release, name, folder, *, fails_at=None, host=None):
    """Connect to an upgraded copy of a stored database; if ``fails_at`` names a migration, it failed there first.

    ``host`` is the name that it was served under, by default the one in its certificates.
    """
    before = {name: getattr(settings, name) for name in ("MEDIA_ROOT", "BACKUP_ROOT", "SITE_URL")}
    database_before, new = connection.settings_dict["NAME"], schema()
    unpack(RELEASES / release / f"{name}-media.tar.gz", folder)
    settings.MEDIA_ROOT, settings.BACKUP_ROOT = folder / "media", folder / "backups"
    unpacked = restore_sqlite if connection.vendor == "sqlite" else restore_postgresql
    try:
        prepared_databases.use(unpacked(RELEASES / release, name, folder))
        cache.clear()
        settings.SITE_URL = f"http://{host or Certificate.objects.values_list('payload__host', flat=True)[0]}"
        stood = table_sums()
        failure = failure_at(fails_at) if fails_at else ""
        then = table_sums() if fails_at else {}
        said = upgrade()
        maintenance.end_if_finished()  # as the next web process does
        yield Opened(release, new, stood, failure, then, said)
    finally:
        made = connection.settings_dict["NAME"]
        prepared_databases.use(database_before)
        for setting, value in before.items():
            setattr(settings, setting, value)
        if connection.vendor == "postgresql":
            with connection._nodb_cursor() as cursor:
                cursor.execute(f'DROP DATABASE "{made}"')


def required(archive):
    """The path of a stored archive. Where git's export has left it out, the test is skipped; in a checkout it fails."""
    is_export = not (settings.BASE_DIR / ".git").exists()
    if is_export and not archive.exists():
        pytest.skip("The stored releases are marked export-ignore, so only a git checkout has them.")
    return archive


def unpack(packed, folder):
    """An archive of our own. The Python of Debian 12 knows no filters, and newer ones warn without one."""
    with tarfile.open(required(packed)) as archive:
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(folder)  # noqa: S202  (our own archive; Debian 12's Python takes no filter here)


def upgrade():
    """As whoever runs the portal does. Checks complain on PostgreSQL, which has the uploads of the SQLite file."""
    said = StringIO()
    call_command("upgrade", stopped=True, despite_checks=connection.vendor == "postgresql", stdout=said)
    return said.getvalue().splitlines()


def failure_at(migration):
    """What the upgrade says when this migration, such as ``accounts.0008_…``, fails at its end."""
    room, name = migration.split(".")
    operations = import_module(f"{room}.migrations.{name}").Migration.operations
    operations.append(RunSQL("DROP TABLE nowhere"))
    try:
        upgrade()
    except CommandError as error:
        return str(error)
    finally:
        operations.pop()
    return ""


def restore_sqlite(stored, name, folder):
    database = folder / f"{name}.sqlite3"
    database.write_bytes(gzip.decompress(required(stored / f"{name}.sqlite3.gz").read_bytes()))
    return database


def restore_postgresql(stored, name, folder):
    """The dump is SQL but for psql's own commands, which begin with a backslash."""
    database = f"{connection.settings_dict['NAME']}_{name}"
    with connection._nodb_cursor() as cursor:
        cursor.execute(f'DROP DATABASE IF EXISTS "{database}"')
        cursor.execute(f'CREATE DATABASE "{database}"')
    text = gzip.decompress(required(stored / f"{name}.postgresql.sql.gz").read_bytes()).decode()
    prepared_databases.use(database)
    connection.ensure_connection()
    lines = [line for line in text.split("\n") if not line.startswith("\\")]
    connection.connection.execute("\n".join([*lines, AS_JUST_LOADED]))
    connection.close()  # the dump empties the search path of its connection
    return database


def schema():
    """``{("index", "name"): "CREATE INDEX …"}``: all that the database knows of its tables."""
    with connection.cursor() as cursor:
        cursor.execute(SCHEMA[connection.vendor])
        definitions = {(kind, name): FRACTION_CAST.sub(r"\1 REAL", text) for kind, name, text in cursor.fetchall()}
    return {key: WRITTEN_ANEW.sub("", text) for key, text in definitions.items()}


def table_sums():
    """``{table: {"rows": 9, "weight": Decimal("100.00")}}``: how many rows, and the sum of each column of numbers."""
    sums = {}
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            if table.startswith("sqlite_"):
                continue  # the engine's own statistics
            columns = number_columns(cursor, table)
            cast = "CAST({} AS integer)" if connection.vendor == "postgresql" else "{}"
            asked = [
                f"SUM({cast.format(quoted(column)) if is_truth else quoted(column)})" for column, is_truth in columns
            ]
            select = f"SELECT {', '.join(['COUNT(*)', *asked])} FROM {quoted(table)}"  # noqa: S608  (the database's names)
            cursor.execute(select)
            names = ["rows", *(column for column, _ in columns)]
            sums[table] = dict(zip(names, map(exact, cursor.fetchone()), strict=True))
    return sums


def number_columns(cursor, table):
    """The columns that hold numbers, each with whether it holds yes or no."""
    if connection.vendor == "sqlite":
        cursor.execute(f"PRAGMA table_info({quoted(table)})")
        types = [(row[1], row[2].split("(")[0].strip().lower().removesuffix(" unsigned")) for row in cursor.fetchall()]
    else:
        cursor.execute(
            "SELECT column_name, data_type FROM information_schema.columns"
            " WHERE table_schema = 'public' AND table_name = %s ORDER BY ordinal_position",
            [table],
        )
        types = cursor.fetchall()
    return [(name, kind.startswith("bool")) for name, kind in types if kind in NUMBERS]


def quoted(name):
    return connection.ops.quote_name(name)


def exact(value):
    return None if value is None else round(Decimal(str(value)), 4)


def landed_migrations(release):
    """``{path: sha256}`` of every migration that the release had."""
    lines = (RELEASES / release / "migrations.sha256").read_text(encoding="utf-8").splitlines()
    return {path: digest for digest, path in (line.split() for line in lines)}


def digest_of(path):
    return hashlib.sha256(path.read_bytes()).hexdigest()
