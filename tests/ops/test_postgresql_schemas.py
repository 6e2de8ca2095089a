"""Backup, restore and the move to PostgreSQL see the tables of every schema."""

import pytest
from django.db import connection

from ops.backups import BackupError, create, postgresql
from ops.backups.restore import restore_backup
from ops.management.commands.move_to_postgresql import refuse_if_used
from ops.management.commands.restore import refuse_data_of_others
from tests.filing.other_places import empty_place

pytestmark = [pytest.mark.postgresql, pytest.mark.usefixtures("backup_folder")]
TABLES = """
    CREATE SCHEMA own;
    CREATE TABLE own.django_migrations (app text, name text);
    CREATE TABLE own.filing_storedfile (sha256 text);
    CREATE TABLE own.accounts_user (id integer);
    CREATE TABLE own.filing_statechange (id integer);
"""


@pytest.fixture(autouse=True)
def database(django_db_setup, django_db_blocker, tmp_path):
    with django_db_blocker.unblock(), empty_place(tmp_path):
        with postgresql.connected("postgres") as server:
            postgresql.create(server, postgresql.living_name())
            server.execute(f'ALTER DATABASE "{postgresql.living_name()}" SET search_path TO own')
        yield


@pytest.fixture
def portal_tables(database):
    with postgresql.connected(postgresql.living_name()) as live:
        live.execute(TABLES)
        live.execute("INSERT INTO accounts_user VALUES (7), (8)")


def restore(made, **options):
    return restore_backup(made.backup.place, "", bring_up_to_date=lambda: None, **options)


def user_ids():
    with postgresql.connected(postgresql.living_name()) as live:
        return sorted(pk for (pk,) in live.execute("SELECT id FROM accounts_user"))


def test_backup_without_tables_fails(backup_folder):
    with pytest.raises(BackupError, match="has no tables"):
        create.make_backup()
    assert list(backup_folder.glob("portal-*")) == []


def test_trial_restore_is_refused(portal_tables):
    with pytest.raises(BackupError, match="contains data"):
        refuse_data_of_others()


def test_restore_makes_a_safety_copy(portal_tables):
    made = create.make_backup()
    assert made.rows == 2
    assert restore(made).former.exists()
    assert user_ids() == [7, 8]


def test_older_uncounted_backup_restores(portal_tables, monkeypatch):
    copy = postgresql.copy
    monkeypatch.setattr(postgresql, "copy", lambda folder: copy(folder)._replace(rows={}))
    assert restore(create.make_backup(), keep_former=False).manifest["rows"] == {}
    assert user_ids() == [7, 8]


def test_unreachable_schema_stops_the_restore(portal_tables, monkeypatch):
    made = create.make_backup()
    monkeypatch.setitem(connection.settings_dict["OPTIONS"], "options", "-c search_path=public")
    with pytest.raises(BackupError, match="in the schema own"):
        restore(made, keep_former=False)


@pytest.mark.parametrize(
    "change",
    ["INSERT INTO accounts_user VALUES (1)", "CREATE TABLE public.notes ()", "ALTER SCHEMA own RENAME TO other"],
)
def test_move_refuses_a_used_database(change):
    with postgresql.connected(postgresql.living_name()) as target:
        target.execute(TABLES)
        refuse_if_used(target)
        target.execute(change)
        with pytest.raises(BackupError, match="already contains data"):
            refuse_if_used(target)
