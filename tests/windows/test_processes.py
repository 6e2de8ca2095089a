"""On Windows there is neither fork nor SIGTERM."""

import multiprocessing
import os
import shutil
import signal
import subprocess
import sys
from itertools import count
from unittest.mock import Mock

import pytest
from django.conf import settings

from core import processes, system
from ops.upgrade.steps import checks
from post.tasks import supervisor

pytestmark = pytest.mark.usefixtures("windows")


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


def test_worker_may_finish_after_ctrl_c():
    worker = Mock()
    supervisor.end(worker, told=[signal.SIGINT])
    assert not worker.terminate.called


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
