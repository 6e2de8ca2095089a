"""The background worker: one thread per outbox channel, one for jobs and the scheduler, and one for the heartbeat.

So a mail server that says nothing keeps no SMS from leaving and no file from being written, nor a long file a code.
"""

import logging
import os
import signal
import threading
from collections.abc import Callable
from functools import partial
from multiprocessing.connection import Connection

from django.core.management import call_command
from django.db import close_old_connections

from core import maintenance
from core.db.timeouts import WORKER, limit_waits
from post import channels
from post.delivery import deliver_due
from post.tasks import date_check, heartbeat
from post.tasks.clock import works
from post.tasks.supervisor import END_WITHIN

logger = logging.getLogger(__name__)
BEAT = 10  # seconds


def work(line: Connection, *, every: float) -> None:
    """Run until SIGTERM, SIGINT or the supervisor's exit.

    The running job is then aborted and requeued; a message being sent may finish.
    """
    stop = threading.Event()

    def leave(*_signal: object) -> None:
        if not stop.is_set():
            stop.set()
            raise KeyboardInterrupt

    limit_waits(WORKER, has_pool=False)
    senders = [
        threading.Thread(target=send_letters, args=(stop, every, name), daemon=True) for name in channels.SENDERS
    ]
    try:
        for number in (signal.SIGTERM, signal.SIGINT):
            signal.signal(number, leave)
        for sender in senders:
            sender.start()
        threading.Thread(target=beat, args=(stop, line), daemon=True).start()
        do_works(stop, every)
    except KeyboardInterrupt:
        logger.info("the worker was told to end")
    for sender in senders:
        if sender.is_alive():  # the signal may arrive before it starts
            sender.join(END_WITHIN / 2 / len(senders))


def send_letters(stop: threading.Event, every: float, channel: str) -> None:
    """The delivery loop of one channel."""
    resting: dict[str, object] = {}
    while not stop.is_set():
        heartbeat.move()
        attempt(partial(deliver_due, resting=resting, go_on=lambda: go_on(stop), channels=[channel]))
        rest(stop, every)


def go_on(stop: threading.Event) -> bool:
    """Record progress and return whether to send another message."""
    heartbeat.move()
    return not stop.is_set()


def do_works(stop: threading.Event, every: float) -> None:
    rounds_a_minute = max(1, round(60 / every))
    turn = 0
    while not stop.is_set():
        for one in works().values():
            heartbeat.move()
            attempt(one)
        if turn % rounds_a_minute == 0:
            attempt(run_clock)
        turn += 1
        rest(stop, every)


def run_clock() -> None:
    if maintenance.is_resting() or date_check.must_wait():
        return
    try:
        call_command("tick")
    except SystemExit:
        logger.warning("the clock had failures; it runs again in a minute")


def attempt(one: Callable[[], object]) -> None:
    """Log failures, so that neither a database outage nor one failed job stops the worker."""
    try:
        one()
    except Exception:
        logger.exception("round failed; trying again")


def beat(stop: threading.Event, line: Connection) -> None:
    """Send heartbeats to the supervisor and the database.

    Stops when a thread or the SMS channel is stuck, so that the supervisor restarts the worker.
    """
    while not stop.is_set() and heartbeat.is_moving() and not channels.is_stuck():
        try:
            line.send_bytes(b".")
        except OSError:  # the supervisor is gone
            os.kill(os.getpid(), signal.SIGTERM)
            return
        attempt(heartbeat.show_life)
        rest(stop, BEAT)


def rest(stop: threading.Event, seconds: float) -> None:
    """Close stale connections and wait, so that a broken one does not fail the next round."""
    close_old_connections()
    stop.wait(seconds)
