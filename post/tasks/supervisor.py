"""The supervisor process, which restarts the worker when it exits or stops sending heartbeats."""

import logging
import multiprocessing
import signal
import time
from collections.abc import Callable
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from typing import Any

from django.db import connections

from core import maintenance

logger = logging.getLogger(__name__)
SILENT_AFTER = 120  # seconds without a sign
END_WITHIN = 10  # seconds from the word to the end
AGAIN_AFTER = 2  # seconds, so that one that cannot begin does not keep the machine busy
LOOK = 0.5


def watch(work: Callable[[Connection], None]) -> None:
    """Run ``work(line)`` in a process of its own for as long as this one is not told to end.

    It sends anything over the line at least every ``SILENT_AFTER`` seconds, and ends by itself when the line is closed.
    During an upgrade there is none. After it this process ends too: whoever begins it again begins the new release.
    """
    told: list[int] = []
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda number, _frame: told.append(number))
    while not told and not maintenance.is_outdated():
        if maintenance.is_resting():
            time.sleep(LOOK)  # nothing tells when the file goes
            continue
        close_connections()
        ear, mouth = multiprocessing.Pipe(duplex=False)
        process = multiprocessing.get_context("fork").Process(target=begin, args=(work, ear, mouth))
        process.start()
        mouth.close()
        listen(process, ear, told)
        end(process, told)
        ear.close()
        if not told and not maintenance.is_resting():
            logger.error("the worker ended with %s; a new one begins", process.exitcode)
            time.sleep(AGAIN_AFTER)  # nothing is there to wait for


def close_connections() -> None:
    """No two processes may share one."""
    connection: Any  # only PostgreSQL's has a pool
    for connection in connections.all(initialized_only=True):
        connection.close()
        if connection.vendor == "postgresql":
            connection.close_pool()


def begin(work: Callable[[Connection], None], ear: Connection, mouth: Connection) -> None:
    ear.close()  # or this process would never learn that nobody listens any more
    work(mouth)


def listen(process: BaseProcess, ear: Connection, told: list[int]) -> None:
    """Until it ends, falls silent, has to leave the tables alone, or this process is told to end."""
    heard = time.monotonic()
    while process.is_alive() and not told and not maintenance.is_resting():
        if wait([ear, process.sentinel], LOOK) and ear.poll():
            try:
                ear.recv_bytes()
            except EOFError:
                return
            heard = time.monotonic()
        if time.monotonic() - heard > SILENT_AFTER:
            logger.error("the worker was silent for %s seconds", SILENT_AFTER)
            process.kill()
            return


def end(process: BaseProcess, told: list[int]) -> None:
    """Politely, then for good."""
    if told or maintenance.is_resting():
        process.terminate()
    process.join(END_WITHIN)
    if process.is_alive():
        process.kill()
        process.join()
