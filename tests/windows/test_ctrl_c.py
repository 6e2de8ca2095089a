"""On Windows, Ctrl-C also reaches the child processes, whatever they are doing."""

import os
import subprocess
import sys

import pytest
from django.conf import settings

CHILD = """
import runpy, sys
from unittest.mock import patch
from core import system

system.IS_WINDOWS = {is_windows}
sys.argv = {words}
with patch("{step}", side_effect={error}):
    runpy.run_path(sys.argv[0], run_name="__main__")
"""
WORKER = {"words": ["manage.py", "worker"], "step": "django.setup"}
DEMO_SERVER = {"words": ["deploy/demo.py", "serve"], "step": "socket.create_server"}
COMMAND = {"words": ["deploy/package/__main__.py", "start"], "step": "cluster_portal.command.go_to"}


def run_child(**facts):
    command = [sys.executable, "-c", CHILD.format(**facts)]
    environment = os.environ | {"PORT": "0"}
    return subprocess.run(command, cwd=settings.BASE_DIR, env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("child", [WORKER, DEMO_SERVER, COMMAND], ids=["worker", "demo server", "command"])
def test_child_that_is_loading_stops_without_a_traceback(child):
    ended = run_child(**child, is_windows=True, error="KeyboardInterrupt")

    assert ended.stderr == ""
    assert ended.returncode != 0


@pytest.mark.parametrize(("is_windows", "error"), [(True, "MemoryError"), (False, "KeyboardInterrupt")])
def test_other_tracebacks_are_printed(is_windows, error):
    ended = run_child(**WORKER, is_windows=is_windows, error=error)

    assert ended.stderr.startswith("Traceback")
    assert ended.stderr.endswith(f"{error}\n")
