"""After an ordinary stop of ``start``, a copy of ``db.sqlite3`` alone holds everything."""

import shutil
import signal
import sqlite3
import subprocess
import sys
import time
from contextlib import closing, contextmanager

import pytest
from django.conf import settings as loaded

from core import system
from core.ports import answers_at
from ops import checkpoint
from tests.ops.setup_session import environment
from tests.support import damage
from tests.support.live import free_port

pytestmark = pytest.mark.sqlite

WRITE = """
import os, pathlib, sqlite3, sys, time
database = sqlite3.connect(sys.argv[1], isolation_level=None)
database.executescript("PRAGMA journal_mode=WAL; INSERT INTO notes VALUES ('last entry')")
pathlib.Path(sys.argv[1]).with_name("written").touch()
time.sleep(float(sys.argv[2]))  # holds the connection open until the test ends it
os._exit(0)
"""
# The only service writes, and is ended with its connection open.
LAUNCH = """
import signal, sys
from cluster_portal import launcher
from core import processes, system

signal.signal(signal.SIGHUP, signal.SIG_DFL)  # the tests themselves may run under nohup
system.IS_WINDOWS = sys.argv[1] == "windows"
processes.END_WITHIN = 0
launcher.SERVICES = {"writer": (sys.executable, "-c", sys.argv[2], "db.sqlite3", "600")}
launcher.is_backup_due = lambda now: False
launcher.run_portal()
"""
COMMAND = (sys.executable, "-c", "from cluster_portal.command import main; main()")


@pytest.fixture
def file(tmp_path):
    with closing(sqlite3.connect(tmp_path / "db.sqlite3")) as database:
        database.execute("CREATE TABLE notes (text)")
    return tmp_path / "db.sqlite3"


@pytest.fixture
def unmerged(file, monkeypatch):
    subprocess.run([sys.executable, "-c", WRITE, file, "0"], check=True)
    monkeypatch.setitem(loaded.DATABASES["default"], "NAME", str(file))
    monkeypatch.setattr(checkpoint, "PATIENCE", 0)
    return file


def variables(folder):
    (folder / ".env").write_text(f"PLAIN_HTTP=1\nTESTING=1\nSECRET_KEY={'k3y-' * 16}\n")
    return environment(folder, PORTAL_FOLDER=str(folder), PYTHONPATH=str(loaded.BASE_DIR))


@contextmanager
def running(*command, folder, until, stop):
    with subprocess.Popen(command, cwd=loaded.BASE_DIR, env=variables(folder)) as process:
        try:
            while not until():
                assert process.poll() is None
                time.sleep(0.1)  # polls, because the other process sends no sign when it is ready
            yield
        finally:
            process.send_signal(stop)
    assert process.returncode == 0


def read_copy(file, query="SELECT text FROM notes"):
    with closing(sqlite3.connect(shutil.copy(file, file.with_name("copy")))) as copy:
        return copy.execute(query).fetchall()


@pytest.mark.parametrize(
    ("platform", "stop"),
    [("posix", signal.SIGINT), ("posix", signal.SIGTERM), ("posix", signal.SIGHUP), ("windows", signal.SIGINT)],
)
def test_stop_merges_the_log(file, tmp_path, platform, stop):
    written = tmp_path / "written"
    with running(sys.executable, "-c", LAUNCH, platform, WRITE, folder=tmp_path, until=written.exists, stop=stop):
        assert read_copy(file) == []
    assert read_copy(file) == [("last entry",)]


@pytest.mark.long
def test_real_portal_leaves_one_file(tmp_path):
    subprocess.run([*COMMAND, "prepare_database"], cwd=loaded.BASE_DIR, env=variables(tmp_path), check=True)
    file = tmp_path / "db.sqlite3"
    port = str(free_port())

    def is_ready():
        return answers_at(f"127.0.0.1:{port}", "/readyz")

    with running(*COMMAND, "start", "--port", port, folder=tmp_path, until=is_ready, stop=signal.SIGINT):
        with closing(sqlite3.connect(file, isolation_level=None)) as database:
            database.execute("INSERT INTO auth_group (name) VALUES ('last entry')")
        assert ("last entry",) not in read_copy(file, "SELECT name FROM auth_group")
    assert ("last entry",) in read_copy(file, "SELECT name FROM auth_group")
    assert not (tmp_path / "db.sqlite3-wal").exists()


@pytest.mark.parametrize(("event", "notes"), [(system.CTRL_CLOSE_EVENT, [("last entry",)]), (0, [])])
def test_closed_window_merges_the_log(unmerged, event, notes):
    assert not system.handle_console_event(checkpoint.merge_write_ahead_log, event)
    assert read_copy(unmerged) == notes


def test_open_transaction_is_reported(unmerged, capsys):
    with closing(sqlite3.connect(unmerged, isolation_level=None)) as other:
        other.execute("BEGIN IMMEDIATE")
        checkpoint.merge_write_ahead_log()
    assert "copy that file too" in capsys.readouterr().err


def test_log_of_a_lost_database_stays(unmerged):
    log = unmerged.with_name("db.sqlite3-wal")
    before = log.read_bytes()
    damage.empty(unmerged)
    log.write_bytes(before)
    checkpoint.merge_write_ahead_log()
    assert log.read_bytes() == before
