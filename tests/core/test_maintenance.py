"""While the tables do not fit the code, nobody touches them; each process knows whether it may go on afterwards."""

import multiprocessing
import os
import runpy
import signal
import time

import pytest
from django.core.management import call_command
from django.db import DatabaseError, connection, transaction
from django.db.migrations.recorder import MigrationRecorder

from core import maintenance
from ops.unavailable import server_error
from post.models import SignOfLife
from post.tasks import supervisor

PATIENCE = 30  # seconds


@pytest.fixture
def upgrading(media):
    """A process from before the upgrade, as this one is."""
    maintenance.begin()


def test_every_page_says_so_without_a_question_to_the_database(client, db, upgrading, django_assert_num_queries):
    with django_assert_num_queries(0):
        page, answer, ready = client.get("/"), client.get("/api/v1/plans"), client.get("/readyz")

    assert (page.status_code, page.headers["Retry-After"]) == (503, "60")
    assert "<h1>سامانه در حال به‌روزرسانی است</h1>" in page.text
    assert "<h2>The portal is being upgraded</h2>" in page.text
    assert (answer.status_code, answer.json()["code"], answer.headers["Retry-After"]) == (503, "unavailable", "60")
    assert (ready.status_code, ready.json()) == (503, {"status": "upgrading"})
    assert client.get("/healthz").status_code == 200


def test_who_began_before_the_upgrade_rests_until_it_is_replaced(client, db, upgrading, monkeypatch):
    maintenance.finish()
    assert (client.get("/").status_code, maintenance.is_outdated()) == (503, True)

    monkeypatch.setattr(maintenance, "BEGAN", time.time())
    assert (client.get("/").status_code, maintenance.is_outdated()) == (200, False)
    assert maintenance.read() is None


def test_loading_the_application_lifts_nothing(upgrading, monkeypatch):
    maintenance.finish()
    monkeypatch.setattr(maintenance, "BEGAN", time.time())
    monkeypatch.setattr("ops.checks.refuse_to_start", lambda: None)
    monkeypatch.setattr("core.db.failover.read_from_standby", lambda: None)
    monkeypatch.setattr("django.core.wsgi.get_wsgi_application", lambda: None)  # it would configure logging again

    runpy.run_module("cluster_portal.wsgi")

    assert maintenance.read() is not None


def test_a_new_process_ends_no_upgrade_that_still_goes_on(upgrading, monkeypatch):
    monkeypatch.setattr(maintenance, "BEGAN", time.time())

    maintenance.end_if_finished()

    assert maintenance.is_resting()


def test_an_empty_file_is_enough(client, db, media):
    media.mkdir()
    (media / "maintenance.json").touch()
    assert client.get("/").status_code == 503

    maintenance.end()
    assert client.get("/").status_code == 200


def test_newer_code_on_tables_of_an_earlier_release_says_that_it_is_being_upgraded(rf, db, caplog):
    def answer():
        try:
            with transaction.atomic(), connection.cursor() as cursor:
                cursor.execute("SELECT added_later FROM trainings_course")
        except DatabaseError:
            return server_error(rf.get("/")).status_code

    assert answer() == 500  # a mistake of ours
    MigrationRecorder(connection).record_unapplied("trainings", "0010_people_have_titles")

    assert answer() == 503
    assert caplog.messages == ["the database is from an earlier release: run `.venv/bin/python manage.py upgrade`"]


def test_the_clock_waits_for_the_next_round(db, upgrading, capsys):
    call_command("tick")

    assert capsys.readouterr().out == "The portal is being upgraded. The jobs will run next time.\n"
    assert not SignOfLife.objects.exists()


def test_the_worker_stops_its_work_goes_on_with_it_and_ends_for_a_later_release(media, monkeypatch):
    monkeypatch.setattr(supervisor, "LOOK", 0.01)
    monkeypatch.setattr(supervisor, "close_connections", lambda: None)
    fork = multiprocessing.get_context("fork")
    ear, mouth = fork.Pipe(duplex=False)

    def work(_line):
        signal.signal(signal.SIGTERM, lambda *_: (mouth.send("ended"), os._exit(0)))
        signal.alarm(PATIENCE * 2)  # if the watching process is gone
        mouth.send("begun")
        signal.pause()

    def said():
        assert ear.poll(PATIENCE)
        return ear.recv()

    watcher = fork.Process(target=supervisor.watch, args=(work,))
    watcher.start()
    try:
        assert said() == "begun"
        maintenance.begin()
        assert said() == "ended"

        maintenance.end()  # it failed, and everything is as it was
        assert said() == "begun"

        maintenance.begin()
        assert said() == "ended"
        maintenance.finish()
        watcher.join(PATIENCE)
        assert (watcher.exitcode, ear.poll()) == (0, False)
    finally:
        watcher.kill()
