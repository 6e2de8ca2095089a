"""A database from the schema snapshot equals a migrated one, and the snapshot never touches existing tables."""

import datetime as dt
from collections import Counter
from pathlib import Path
from unittest import mock

import pytest
import time_machine
from django.contrib.auth.models import Group
from django.core.management import call_command
from django.core.management.commands import migrate
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.recorder import MigrationRecorder

from accounts.domain.roles import ROLES
from council.models import SitePage
from ops.schema import snapshot
from ops.schema.dump import dump_snapshot
from tests.releases.stored import RELEASES, landed_migrations, quoted, schema
from tests.support.prepared_databases import empty_database

pytestmark = pytest.mark.engines
MOMENT = dt.datetime(2030, 5, 6, 7, 8, 9, tzinfo=dt.UTC)
SEQUENCES = {
    "sqlite": "SELECT name, seq FROM sqlite_sequence WHERE seq > 0",
    "postgresql": "SELECT sequencename, last_value FROM pg_sequences",
}
# The ids of these rows follow the order in which migrations ran, and nothing depends on them.
BY_NATURAL_KEY = {
    "django_migrations": "SELECT app, name, applied FROM django_migrations",
    "django_content_type": "SELECT app_label, model FROM django_content_type",
    "auth_permission": "SELECT app_label, model, codename, name FROM auth_permission"
    " JOIN django_content_type t ON t.id = content_type_id",
}


@pytest.fixture(autouse=True)
def database(django_db_setup, django_db_blocker):
    with django_db_blocker.unblock(), time_machine.travel(MOMENT, tick=False), empty_database("_new"):
        yield


@pytest.fixture
def use_snapshot(tmp_path, monkeypatch):
    def use(text):
        (tmp_path / "schema.sql").write_text(text, encoding="utf-8")
        monkeypatch.setattr(snapshot, "snapshot_path", lambda: tmp_path / "schema.sql")

    return use


def contents():
    tables = connection.introspection.table_names()
    queries = {table: f"SELECT * FROM {quoted(table)}" for table in tables}  # noqa: S608  (the database's names)
    found = schema()
    with connection.cursor() as cursor:
        for name, query in (queries | BY_NATURAL_KEY | {"sequences": SEQUENCES[connection.vendor]}).items():
            cursor.execute(query)
            found["rows", name] = Counter(map(repr, cursor.fetchall()))
    return found


def contents_from_snapshot():
    with empty_database("_snapshot"):
        assert snapshot.load_snapshot()
        call_command(migrate.Command(), verbosity=0)
        return contents()


@pytest.mark.release
@pytest.mark.long
def test_the_snapshot_and_migrate_equal_all_migrations_and_so_would_a_new_snapshot(use_snapshot):
    call_command(migrate.Command(), verbosity=0)
    migrated = contents()

    assert {"index", "trigger", "rows"} <= {kind for kind, _name in migrated}
    assert contents_from_snapshot() == migrated, "A migration or its helper has changed: run `make snapshot`."

    dumped = dump_snapshot()
    use_snapshot(dumped)
    assert str(MOMENT.date()) not in dumped
    assert contents_from_snapshot() == migrated


def test_the_snapshot_names_existing_migrations_and_records_this_portals_time():
    assert snapshot.load_snapshot()

    loader = MigrationLoader(connection)
    assert set(loader.applied_migrations) <= set(loader.disk_migrations), "Run `make snapshot`."
    assert set(MigrationRecorder.Migration.objects.values_list("applied", flat=True)) == {MOMENT}
    assert set(SitePage.objects.values_list("changed_at", flat=True)) == {MOMENT}


def test_the_snapshot_holds_every_released_migration():
    """Each one that it lacks costs every new database seconds."""
    paths = {Path(path) for release in RELEASES.glob("*/") for path in landed_migrations(release.name)}
    snapshot.load_snapshot()

    assert paths
    applied = set(MigrationLoader(connection).applied_migrations)
    assert {(path.parts[0], path.stem) for path in paths} - applied == set(), "Run `make snapshot`."


def test_a_database_that_has_a_table_is_left_alone():
    with connection.cursor() as cursor:
        cursor.execute("CREATE TABLE notes (id integer)")

    assert (snapshot.load_snapshot(), connection.introspection.table_names()) == (False, ["notes"])


def test_without_trigram_support_nothing_is_left_behind_and_the_migrations_run(use_snapshot, monkeypatch, caplog):
    text = snapshot.snapshot_path().read_text(encoding="utf-8")
    use_snapshot(text.replace("tokenize='trigram'", "tokenize='missing'").replace("gin_trgm_ops", "missing"))
    monkeypatch.setattr(migrate.Command, "handle", mock.Mock(side_effect=InterruptedError))

    with pytest.raises(InterruptedError):
        call_command("prepare_database")

    assert connection.introspection.table_names() == []
    assert "Migrating instead" in caplog.text


def test_migrate_creates_the_roles_once(capsys):
    call_command("migrate")
    assert "Loaded the schema snapshot." in capsys.readouterr().out
    assert set(Group.objects.values_list("name", flat=True)) == set(ROLES)

    Group.permissions.through.objects.all().delete()
    call_command("migrate")
    assert not Group.permissions.through.objects.exists()


def test_migrate_plan_writes_nothing():
    call_command("migrate", plan=True)
    assert connection.introspection.table_names() == []
