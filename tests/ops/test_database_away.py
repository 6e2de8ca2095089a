"""The database goes away, comes back, or is busy: visitors are told at once, and nothing is half written."""

import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import psycopg
import pytest
from django.db import DatabaseError, connection, transaction
from django.urls import reverse

from ops.unavailable import AwayMiddleware, is_refusal
from tests.support import live
from tests.support.debian_postgres import DebianPostgres
from tests.trainings import build_trainings as make

VISITORS = 8


@pytest.fixture(scope="module")
def server():
    """With the one table that ``/readyz`` reads: to migrate them all takes longer than these tests."""
    with DebianPostgres() as running:
        with psycopg.connect(running.url) as line:
            line.execute("CREATE TABLE post_signoflife (id bigint, name text, at timestamptz, running_time interval)")
        yield running


@pytest.fixture
def portal_of_one(server, tmp_path, monkeypatch):
    """One process of the portal on that server, so that visitors stand in a queue."""
    monkeypatch.setattr(live, "database_url", lambda: server.url)
    portal = live.LivePortal(tmp_path, processes=1)
    yield portal.start()
    portal.stop()
    server.start()


@pytest.mark.race
@pytest.mark.system_postgresql
def test_while_the_database_is_away_everybody_is_told_within_seconds(server, portal_of_one):
    assert portal_of_one.session().get("/readyz").status == 200
    server.stop()

    begun = time.monotonic()
    with ThreadPoolExecutor(VISITORS) as crowd:
        pages = list(crowd.map(lambda _number: portal_of_one.session().get("/"), range(VISITORS)))
        health = crowd.submit(lambda: portal_of_one.session().get("/healthz")).result()
    took = time.monotonic() - begun

    assert [(page.status, page.headers["Retry-After"]) for page in pages] == [(503, "5")] * VISITORS
    assert "سامانه موقتاً در دسترس نیست" in pages[0].text
    assert "Reload this page in a few seconds" in pages[0].text
    assert health.status == 200
    assert took < 12  # one finds out in three seconds; each for itself would make them wait 24


@pytest.mark.race
@pytest.mark.system_postgresql
def test_after_a_restart_of_the_database_nobody_meets_an_error(server, portal_of_one):
    assert portal_of_one.session().get("/readyz").status == 200
    server.stop()
    server.start()

    assert [portal_of_one.session().get("/readyz").status for _visitor in range(6)] == [200] * 6


SHOW = """
import {entry}
import django, socket; django.setup()
from django.db import connection
with connection.cursor() as cursor:
    for name in ("lock_timeout", "statement_timeout", "idle_in_transaction_session_timeout"):
        cursor.execute("SHOW " + name)
        print(cursor.fetchone()[0])
line = socket.socket(fileno=connection.connection.fileno())
print(line.getsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE))
for option in (socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT, socket.TCP_USER_TIMEOUT):
    print(line.getsockopt(socket.IPPROTO_TCP, option))
line.detach()
"""


@pytest.mark.release
@pytest.mark.long
@pytest.mark.parametrize(
    ("entry", "options", "limits"),
    [
        ("cluster_portal.wsgi", "", ["5s", "30s", "1min"]),
        ("cluster_portal.wsgi", "?options=-c%20lock_timeout=9s", ["9s", "30s", "1min"]),
        ("cluster_portal", "", ["0", "0", "0"]),  # a migration takes the time that it needs
    ],
)
def test_pages_give_up_early_and_every_line_is_watched(server, entry, options, limits):
    environment = os.environ | {
        "DATABASE_URL": server.url + options,
        "DJANGO_SETTINGS_MODULE": "cluster_portal.settings",
    }
    shown = subprocess.run(
        [sys.executable, "-c", SHOW.format(entry=entry)],
        cwd=live.ROOT,
        env=environment,
        capture_output=True,
        text=True,
        check=True,
        timeout=60,
    )

    assert shown.stdout.split() == [*limits, "1", "10", "5", "4", "30000"]


@contextmanager
def somebody_holds(row):
    """A program that stands still in the middle of its work: on PostgreSQL it has the row, on SQLite the whole file."""
    other = connection.copy("held")
    try:
        other.set_autocommit(False)
        with other.cursor() as cursor:
            table = connection.ops.quote_name(row._meta.db_table)
            cursor.execute(f"UPDATE {table} SET id = id WHERE id = %s", [row.pk])  # noqa: S608  (a name of ours)
        yield
    finally:
        other.rollback()
        other.close()


def hurry():
    """This connection gives up as pages do, only sooner."""
    with connection.cursor() as cursor:
        postgres = connection.vendor == "postgresql"
        cursor.execute("SET lock_timeout = '100ms'" if postgres else "PRAGMA busy_timeout = 100")


@pytest.mark.django_db(transaction=True)
def test_who_meets_a_held_row_is_told_to_try_again_and_nothing_was_written(client, staff):
    course = make.course()
    address = reverse("admin:trainings_course_desk", args=[course.pk])
    person = {"act": "enrol", "full_name": "زهرا کریمی", "contact": "zahra@example.org"}
    client.force_login(staff)
    client.raise_request_exception = False

    hurry()
    with somebody_holds(course):
        refused = client.post(address, person)
    connection.close()

    assert (refused.status_code, refused.headers["Retry-After"]) == (503, "5")
    assert "Nothing you submitted was saved" in refused.text
    assert course.enrolments.count() == 0
    assert client.post(address, person).status_code == 302  # what the browser sends again is taken
    assert course.enrolments.count() == 1


def test_a_mistake_in_a_statement_is_no_refusal_of_the_database(db):
    with pytest.raises(DatabaseError) as mistake, transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SELECT nothing FROM nowhere")

    assert not is_refusal(mistake.value)


def test_programs_are_told_in_json(client, db, monkeypatch):
    monkeypatch.setattr(AwayMiddleware, "away_until", time.monotonic() + 60)

    answer = client.get("/api/v1/plans")

    assert (answer.status_code, answer.json()["code"], answer.headers["Retry-After"]) == (503, "unavailable", "5")
    assert client.get("/healthz").status_code == 200
