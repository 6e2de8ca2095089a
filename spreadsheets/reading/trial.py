"""Read a visitor's workbook in a child process, because a small file can cost the reader minutes and gigabytes.

The child runs ``main``. It gets the file on its standard input, and needs neither settings nor a database.
"""

import json
import logging
import math
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from django.conf import settings
from django.core.files import locks

from core.system import locked
from spreadsheets.reading.cell_texts import CellTexts, read_cell_texts
from spreadsheets.reading.limits import refuse_hostile

HAS_LIMITS = sys.platform == "linux"  # elsewhere only MAX_SECONDS ends the child
MAX_CPU_SECONDS = 2  # after the child has started, rounded up
MAX_MEMORY = 300 * 1024 * 1024
MAX_SECONDS = 6
LOCK = ".workbook-trial"  # in the uploads folder, which every web process can write
# The child takes over our path, because an installed package puts its folder there only when it runs.
CHILD = f"import sys; sys.path[:] = sys.argv[2:]; from {__name__} import main; main()"
READY = b"ready\n"  # the child has started, so a failure from here on is the file's
logger = logging.getLogger(__name__)


class BusyError(Exception):
    """The workbook could not be tried now. This says nothing about it."""


def read_in_child(content: bytes, *, max_size: int) -> CellTexts | None:
    """None if the workbook is damaged, larger than ``max_size`` or too costly to open. Raises BusyError."""
    command = [sys.executable, "-c", CHILD, str(max_size), *sys.path]
    try:
        with only_trial():
            child = subprocess.run(command, input=content, capture_output=True, timeout=MAX_SECONDS, check=False)  # noqa: S603  (our code)
    except subprocess.TimeoutExpired as error:
        # A child that is within its CPU limit has been kept waiting by a loaded machine.
        if HAS_LIMITS or not (error.stdout or b"").startswith(READY):
            raise BusyError from error
        return None
    except OSError as error:
        logger.exception("the process that reads workbooks could not be started")
        raise BusyError from error
    if not child.stdout.startswith(READY):
        logger.error("the process that reads workbooks did not start: %s", child.stderr[-300:].decode(errors="replace"))
        raise BusyError
    answer = json.loads(child.stdout.removeprefix(READY)) if child.returncode == 0 else None
    return CellTexts(*answer) if answer else None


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
    content = sys.stdin.buffer.read()
    import python_calamine  # noqa: F401, PLC0415  (a broken installation is not the file's fault)

    if HAS_LIMITS:
        limit_resources()
    sys.stdout.buffer.write(READY)
    sys.stdout.buffer.flush()
    refuse_hostile(content, "a.xlsx")
    texts = read_cell_texts(content, max_size=int(sys.argv[1]))
    sys.stdout.buffer.write(json.dumps(texts).encode())
