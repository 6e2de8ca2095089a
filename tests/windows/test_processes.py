"""On Windows there is neither fork nor SIGTERM."""

import multiprocessing
import os
import shutil
import signal
import subprocess
import sys
import time
from itertools import count
from unittest.mock import Mock, call, patch

import pytest
from django.conf import settings

from core import processes, spawning, system
from ops.upgrade.steps import checks
from post.tasks import supervisor

pytestmark = pytest.mark.usefixtures("windows")


def work_until_interrupted(writer):
    try:
        writer.send("ready")
        while True:
            time.sleep(0.05)
    finally:
        writer.send("finished")


def start_worker():
    reader, writer = multiprocessing.Pipe(duplex=False)
    worker = system.new_process(work_until_interrupted, writer, daemon=True)
    worker.start()
    writer.close()
    return worker, reader


@pytest.mark.parametrize(("beats", "limit"), [(0, supervisor.READY_WITHIN), (1, supervisor.SILENT_AFTER)])
def test_silence_counts_once_ready(monkeypatch, beats, limit):
    seconds = count()
    monkeypatch.setattr(supervisor, "time", Mock(monotonic=seconds.__next__))
    monkeypatch.setattr(supervisor, "LOOK", 0)
    reader, writer = multiprocessing.Pipe(duplex=False)
    worker = Mock(sentinel=writer)
    for _beat in range(beats):
        writer.send_bytes(b".")

    supervisor.listen(worker, reader, told=[])

    assert worker.kill.called
    assert next(seconds) == pytest.approx(limit, abs=5)


def test_supervisor_survives_pipe_errors(monkeypatch):
    monkeypatch.setattr(supervisor, "wait", Mock(side_effect=[InterruptedError, BrokenPipeError]))
    supervisor.listen(Mock(), Mock(), told=[])
    assert supervisor.wait.call_count == 2


def test_worker_may_finish_after_ctrl_c(capfd):
    worker, reader = start_worker()
    assert reader.recv() == "ready"

    supervisor.end(worker, told=[signal.SIGINT])

    assert reader.recv() == "finished"
    assert worker.exitcode == 0
    assert capfd.readouterr().err == ""


def test_failing_supervisor_stops_its_worker(monkeypatch):
    worker = Mock()
    monkeypatch.setattr(system, "new_process", Mock(return_value=worker))
    monkeypatch.setattr(supervisor, "signal", Mock())
    monkeypatch.setattr(supervisor, "close_connections", Mock())
    monkeypatch.setattr(supervisor, "listen", Mock(side_effect=OSError("the disk is gone")))

    with pytest.raises(OSError, match="the disk is gone"):
        supervisor.watch(Mock())

    assert worker.terminate.called


def test_worker_that_is_loading_ends_without_a_traceback(capfd):
    worker, _reader = start_worker()

    supervisor.end(worker, told=[signal.SIGINT])

    assert worker.exitcode == -signal.SIGINT
    assert capfd.readouterr().err == ""


def test_interrupted_wait_stops_the_child():
    worker, reader = start_worker()
    assert reader.recv() == "ready"

    with patch.object(worker, "is_alive", side_effect=[True, KeyboardInterrupt]), pytest.raises(KeyboardInterrupt):
        worker.join()

    worker.join(supervisor.END_WITHIN)
    assert worker.exitcode == 0


@pytest.mark.parametrize("parent", [None, "a parent"])
def test_child_is_created_while_ctrl_c_is_ignored(monkeypatch, parent):
    steps = Mock()
    monkeypatch.setattr(spawning, "set_ctrl_c", steps.set_ctrl_c)
    monkeypatch.setattr(spawning.SpawnProcess, "start", steps.start)
    monkeypatch.setattr(multiprocessing, "parent_process", lambda: parent)

    system.new_process(checks).start()

    assert steps.mock_calls == [
        call.set_ctrl_c(is_ignored=True),
        call.start(),
        call.set_ctrl_c(is_ignored=bool(parent)),
    ]


def test_new_process_sets_django_up():
    """The target's module imports models."""
    process = system.new_process(checks)
    process.start()
    process.join()
    assert process.exitcode == 0


def test_group_kills_a_remaining_child(monkeypatch):
    monkeypatch.setattr(processes, "END_WITHIN", 0)
    group = processes.ProcessGroup(os.environ)
    child = group.start(sys.executable, "-c", "import signal; signal.pause()")
    group.end()
    assert child.returncode == -signal.SIGKILL


@pytest.mark.parametrize(("present", "advice"), [([], "apt install"), (["wine"], "needs micromamba")])
def test_check_names_a_missing_program(tmp_path, present, advice):
    for name in present:
        (tmp_path / name).symlink_to(shutil.which("true"))
    script = settings.BASE_DIR / "deploy" / "with_wine.sh"

    done = subprocess.run([script], env={"PATH": str(tmp_path)}, capture_output=True, text=True, check=False)

    assert done.returncode == 1
    assert advice in done.stderr
