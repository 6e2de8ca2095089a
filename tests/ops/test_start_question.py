"""``cluster-portal start`` as a process at a terminal, over a database that cannot be opened."""

import os
import pty
import subprocess
import sys
import threading
import time
from contextlib import suppress

import pytest
from django.conf import settings

from core.ports import is_ready
from ops.backups.create import make_backup
from tests.support import damage, prepared_databases
from tests.support.live import free_port
from tests.support.package import own_environment

pytestmark = [pytest.mark.long, pytest.mark.sqlite]
COMMAND = "import os, sys; sys.path[0] = os.getcwd(); from cluster_portal.command import main; main()"
AT_TERMINAL = f"import os; os.login_tty(0); {COMMAND}"
QUESTION = "Type 1 to restore it"


class Terminal:
    """A thread keeps reading, or a full terminal would block the program."""

    def __init__(self, words):
        self.output = b""
        self.handle, theirs = pty.openpty()
        command = [sys.executable, "-c", AT_TERMINAL, *words]
        self.process = subprocess.Popen(command, cwd=settings.BASE_DIR, env=own_environment(), stdin=theirs)
        os.close(theirs)
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()

    def read(self):
        with suppress(OSError):  # raised when the program has closed the terminal
            while chunk := os.read(self.handle, 4096):
                self.output += chunk

    @property
    def text(self):
        return self.output.decode(errors="replace")

    def wait_until(self, condition):
        while not condition():
            assert self.reader.is_alive() or condition(), self.text
            time.sleep(0.1)  # polling another process: there is nothing to wait on

    def type(self, keys):
        os.write(self.handle, keys.encode())

    def finish(self):
        self.reader.join()
        return self.process.wait()


@pytest.fixture
def port():
    return free_port()


@pytest.fixture
def start(database, tmp_path, port):
    """The command's words. DEBUG spares the static files."""
    make_backup()
    prepared_databases.use(database)  # closes the connection
    damage.truncate(database)
    (tmp_path / ".env").write_text(f"DEBUG=1\nSITE_URL=http://localhost:{port}\n")
    return ["--folder", str(tmp_path), "start"]


@pytest.fixture
def terminal(start):
    opened = Terminal(start)
    try:
        opened.wait_until(lambda: QUESTION in opened.text)
        yield opened
    finally:
        opened.process.terminate()  # which hangs up on its children
        opened.finish()
        os.close(opened.handle)


def test_one_restores_and_starts(terminal, start, database, port):
    command = [sys.executable, "-c", COMMAND, *start]
    second = subprocess.run(command, cwd=settings.BASE_DIR, env=own_environment(), capture_output=True, check=False)
    assert b"another window of the portal is waiting for an answer" in second.stderr

    terminal.type("\r۱\r")
    terminal.wait_until(lambda: is_ready(port))
    terminal.type("\x03")

    assert terminal.finish() == 0
    assert terminal.text.count(QUESTION) == 2
    assert "Warning" not in terminal.text
    assert damage.notes(database) == ["saved"]


def test_ctrl_c_stops_without_a_traceback(terminal):
    terminal.type("\x03")

    assert terminal.finish() == 1
    assert terminal.text.endswith("Stopped. To go on, start the portal again.\r\n")
    assert "Traceback" not in terminal.text
