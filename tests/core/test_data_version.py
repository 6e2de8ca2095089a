"""The data version follows the content through commits, rollbacks, other processes and restores."""

import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.contrib.auth.models import Group
from django.db import connection, connections, transaction

from core.cache import data_version as versions
from core.cache.data_version import data_version
from core.models import ContentChange
from post.tasks import clock
from tests.support import first_rows
from tests.support.live import database_url
from tests.support.prepared_databases import empty_database

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
commits = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def _tracking(settings):
    settings.CACHE_PAGES = True


def execute(sql):
    with connection.cursor() as cursor:
        cursor.execute(sql)


def changes(write):
    before = data_version()
    write()
    return data_version() != before


def on_another_connection(work):
    with ThreadPoolExecutor(1) as thread:
        result = thread.submit(work)
        thread.submit(connections.close_all)
    return result.result()


def test_every_kind_of_write_changes_it_also_in_an_unknown_table():
    assert changes(lambda: Group.objects.create(name="a"))
    assert changes(lambda: Group.objects.bulk_create([Group(name="b")], ignore_conflicts=True))
    assert changes(lambda: Group.objects.filter(name="a").update(name="c"))
    assert changes(Group.objects.filter(name="c").delete)
    execute("CREATE TABLE notes (n integer)")
    assert changes(lambda: execute("insert into notes values (1)"))
    assert changes(lambda: execute("WITH one AS (SELECT 1) DELETE FROM notes"))


def test_reads_and_writes_that_match_no_row_leave_it():
    assert not changes(Group.objects.count)
    assert not changes(lambda: execute("WITH one AS (SELECT 1) SELECT * FROM one"))
    assert not changes(lambda: Group.objects.filter(name="none").update(name="other"))


@commits
def test_others_see_it_change_with_the_commit_and_not_after_a_rollback():
    before = data_version()
    for is_rolled_back in (True, False):
        with transaction.atomic():
            Group.objects.create(name="a")
            assert on_another_connection(data_version) == before
            transaction.set_rollback(is_rolled_back)
        assert (on_another_connection(data_version) == before) == is_rolled_back


@commits
@pytest.mark.postgresql
def test_writers_do_not_wait_for_each_other_and_a_late_commit_counts():
    def overtake():
        execute("SET lock_timeout = '5s'")
        Group.objects.create(name="second")
        return data_version()

    with transaction.atomic():
        Group.objects.create(name="first")
        between = on_another_connection(overtake)

    assert data_version() != between


@pytest.mark.release
@commits
@pytest.mark.long
def test_a_command_in_another_process_changes_it_even_with_debug_on(settings):
    code = "from django.contrib.auth.models import Group; Group.objects.create(name='a')"
    command = [sys.executable, "manage.py", "shell", "--settings=tests.live_settings", "-c", code]
    environment = os.environ | {"DATABASE_URL": database_url(), "TESTING": "0", "DEBUG": "1"}

    assert changes(lambda: subprocess.run(command, env=environment, cwd=settings.BASE_DIR, check=True))


@commits
def test_a_restored_database_does_not_repeat_a_version_for_other_content(settings):
    backed_up = data_version()
    Group.objects.create(name="lost")
    lost = data_version()

    settings.CACHE_PAGES = False  # a restore does not pass through the tracker
    first_rows.put_back()
    settings.CACHE_PAGES = True
    assert data_version() == backed_up
    Group.objects.create(name="new")
    assert data_version() not in (backed_up, lost)


def test_pruning_never_returns_to_an_earlier_version(monkeypatch):
    monkeypatch.setattr(versions, "MAX_CHANGES", 2)
    seen, sizes = {data_version()}, []
    for name in "abcde":
        Group.objects.create(name=name)
        clock.jobs()["clean up the page cache"]()
        seen.add(data_version())
        sizes.append(ContentChange.objects.count())

    assert (len(seen), sizes) == (6, [1, 2, 1, 2, 1])


def test_writes_succeed_after_the_table_is_dropped():
    Group.objects.create(name="a")
    execute("DROP TABLE core_contentchange")

    assert Group.objects.filter(name="a").update(name="b") == 1


@commits
def test_writes_succeed_after_reconnecting_to_a_database_without_the_table(settings):
    Group.objects.create(name="a")
    settings.CACHE_PAGES = False
    with empty_database("_older"), connection.cursor() as cursor:
        cursor.execute("CREATE TABLE notes (n integer)")
        settings.CACHE_PAGES = True
        cursor.execute("INSERT INTO notes VALUES (1)")
        assert cursor.rowcount == 1
