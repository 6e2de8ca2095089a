"""The worker as a process: it goes on beside a silent mail server, ends when told, and is replaced when it dies."""

import datetime as dt
import multiprocessing
import os
import signal
import subprocess
import sys
import threading
import time

import pytest
from django.utils import timezone

from members.importing.firms import FIRMS
from members.models import ExportJob
from members.services.exports import order_export
from post.models import Message, SignOfLife
from post.services import send_later
from post.tasks import supervisor
from post.tasks import worker as working
from tests.post.mail_server import silent_server
from tests.support import build
from tests.support.live import ROOT, database_url
from tests.support.processes import children

pytestmark = [pytest.mark.race, pytest.mark.engines, pytest.mark.django_db(transaction=True)]
PATIENCE = 60  # seconds; processes start slowly where the machine is busy


@pytest.fixture
def worker(tmp_path):
    """``worker(port)``: a worker whose mail server listens there; it is gone at the end of the test."""
    started = []

    def start(port):
        environment = os.environ | {
            "DJANGO_SETTINGS_MODULE": "tests.live_settings",
            "DATABASE_URL": database_url(),
            "DEMO": "1",
            "MEDIA_ROOT": str(tmp_path),
            "EMAIL_URL": f"smtp://127.0.0.1:{port}",
            "SEND_TIMEOUT": "600",  # longer than any test waits
            "PYTHONWARNINGS": "ignore",
        }
        command = [sys.executable, "manage.py", "worker", "--every", "0.2"]
        with (tmp_path / "log").open("w") as log:
            process = subprocess.Popen(
                command, cwd=ROOT, env=environment, stdout=log, stderr=log, start_new_session=True
            )
        started.append(process)
        return process

    yield start
    for process in started:
        if process.poll() is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()


def until(is_so, what):
    """Look again and again: another process writes it."""
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        if found := is_so():
            return found
        time.sleep(0.05)  # nothing else tells when a row appears
    raise AssertionError(f"{what}: not within {PATIENCE} seconds")


def in_ten_minutes():
    return timezone.now() + dt.timedelta(minutes=10)


def test_a_worker_that_dies_is_replaced_and_a_silent_mail_server_stops_neither_other_work_nor_the_end(worker):
    """One story, because a worker takes long to start."""
    send_later(channel="mail", to="a@example.org", subject="خبر", body="متن", key="letter")
    with silent_server() as port:
        process = worker(port)
        until(lambda: Message.objects.filter(attempts=1).exists(), "the letter is on its way")
        until(SignOfLife.objects.exists, "a sign of life beside it")

        [first] = children(process.pid)
        os.kill(first, signal.SIGKILL)
        SignOfLife.objects.all().delete()
        until(SignOfLife.objects.exists, "the next one works")
        assert children(process.pid) != [first]

        send_later(
            channel="sms", to="+989121234567", subject="", body="123456", key="code", secret_until=in_ten_minutes()
        )
        job = order_export(kind=FIRMS, query="", ending="csv", by=build.user(is_staff=True, is_superuser=True))
        until(lambda: Message.objects.filter(key="code", state="sent").exists(), "a code by SMS")
        until(lambda: ExportJob.objects.filter(pk=job.pk, state="done").exists(), "a file that was ordered")

        process.send_signal(signal.SIGTERM)

        assert process.wait(20) == 0
    assert Message.objects.get(key="letter").state == "waiting"


def test_a_worker_that_says_nothing_for_too_long_is_ended(monkeypatch):
    """One that moves is left alone; one that hangs in its work would otherwise hold it for ever."""
    monkeypatch.setattr(supervisor, "SILENT_AFTER", 0.5)
    monkeypatch.setattr(supervisor, "LOOK", 0.05)
    ear, mouth = multiprocessing.Pipe(duplex=False)
    process = multiprocessing.get_context("fork").Process(target=supervisor.begin, args=(hang, ear, mouth))
    process.start()
    mouth.close()

    supervisor.listen(process, ear, told=[])
    supervisor.end(process, told=[])

    assert process.exitcode == -signal.SIGKILL


def test_a_worker_that_is_told_to_end_while_it_begins_ends_without_an_error(monkeypatch):
    def interrupted(_thread):
        raise KeyboardInterrupt

    monkeypatch.setattr(working, "limit_waits", lambda *_limits, **_more: None)
    monkeypatch.setattr(signal, "signal", lambda *_handler: None)
    monkeypatch.setattr(threading.Thread, "start", interrupted)

    assert working.work(None, every=1) is None


def hang(line):
    line.send_bytes(b".")
    signal.pause()
