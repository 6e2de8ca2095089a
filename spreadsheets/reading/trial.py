"""Read a visitor's workbook in a child process, because a small file can cost the reader minutes and gigabytes.

The child runs ``main``. It gets the file on its standard input, and needs neither settings nor a database.
"""

import json
import logging
import math
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from subprocess import PIPE

from django.conf import settings
from django.core.files import locks

from core.system import locked
from spreadsheets.reading.cell_texts import CellTexts, read_cell_texts
from spreadsheets.reading.limits import refuse_hostile

HAS_LIMITS = sys.platform == "linux"  # elsewhere only MAX_SECONDS ends the child
MAX_CPU_SECONDS = 2  # after the child has started, rounded up
MAX_MEMORY = 300 * 1024 * 1024
MAX_SECONDS = 5
MAX_START_SECONDS = 20
LOCK = ".workbook-trial"  # in the uploads folder, which every web process can write
# The child takes over our path, because an installed package puts its folder there only when it runs.
CHILD = f"import sys; sys.path[:] = sys.argv[2:]; from {__name__} import main; main()"
READY = b"ready\n"  # the child has started, so a failure from here on is the file's
logger = logging.getLogger(__name__)


class BusyError(Exception):
    """The workbook could not be tried now. This says nothing about it."""


def read_in_child(content: bytes, *, max_size: int) -> CellTexts | None:
    """None if the workbook is damaged, larger than ``max_size`` or too costly to open. Raises BusyError."""
    try:
        with only_trial(), started_child(max_size) as child:
            output, _errors = child.communicate(content, timeout=MAX_SECONDS)
    except subprocess.TimeoutExpired as error:
        if HAS_LIMITS:  # it is within its CPU limit, so a loaded machine has kept it waiting
            raise BusyError from error
        return None
    except OSError as error:
        logger.exception("the process that reads workbooks could not be started")
        raise BusyError from error
    answer = json.loads(output) if child.returncode == 0 else None
    return CellTexts(*answer) if answer else None


@contextmanager
def started_child(max_size: int) -> Iterator[subprocess.Popen[bytes]]:
    """A child that waits for the file. Its start, which takes seconds on some Windows computers, is timed apart."""
    command = [sys.executable, "-c", CHILD, str(max_size), *sys.path]
    with subprocess.Popen(command, stdin=PIPE, stdout=PIPE, stderr=PIPE) as child:  # noqa: S603  (our code)
        deadline = threading.Timer(MAX_START_SECONDS, child.kill)
        deadline.start()
        try:
            if not child.stdout or child.stdout.readline() != READY:
                errors = child.communicate()[1][-300:].decode(errors="replace")
                logger.error("the process that reads workbooks did not start: %s", errors)
                raise BusyError
            deadline.cancel()
            yield child
        finally:
            deadline.cancel()
            child.kill()


@contextmanager
def only_trial() -> Iterator[None]:
    """One trial at a time in all threads and processes. Waiting for a turn would hold one of the web server's few."""
    folder = Path(settings.MEDIA_ROOT)
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / LOCK).open("ab") as file, ExitStack() as stack:
        try:
            stack.enter_context(locked(file, locks.LOCK_EX | locks.LOCK_NB))
        except BlockingIOError as error:
            raise BusyError from error
        yield


def limit_resources() -> None:
    import resource  # noqa: PLC0415  (Windows has none)

    cpu_seconds = math.ceil(time.process_time()) + MAX_CPU_SECONDS
    limits = {resource.RLIMIT_AS: MAX_MEMORY, resource.RLIMIT_CPU: cpu_seconds, resource.RLIMIT_CORE: 0}
    for kind, limit in limits.items():
        with suppress(ValueError):  # a lower limit is in force already
            resource.setrlimit(kind, (limit, limit))


def main() -> None:
    settings.configure(USE_I18N=False)
    import python_calamine  # noqa: F401, PLC0415  (a broken installation is not the file's fault)

    if HAS_LIMITS:
        limit_resources()
    sys.stdout.buffer.write(READY)
    sys.stdout.buffer.flush()
    content = sys.stdin.buffer.read()
    refuse_hostile(content, "a.xlsx")
    texts = read_cell_texts(content, max_size=int(sys.argv[1]))
    sys.stdout.buffer.write(json.dumps(texts).encode())
