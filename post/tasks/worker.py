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

from core.db.timeouts import WORKER, limit_waits
from post import channels
from post.delivery import deliver_due
from post.tasks import heartbeat
from post.tasks.clock import works
from post.tasks.supervisor import END_WITHIN

logger = logging.getLogger(__name__)
BEAT = 10  # seconds


def work(line: Connection, *, every: float) -> None:
    """All of it until SIGTERM or SIGINT, or until nobody listens at the other end of the line.

    What is being done then is given up, and its job goes back into the queue; a letter that is on its way may finish.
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
        if sender.is_alive():  # the word may come before it has begun
            sender.join(END_WITHIN / 2 / len(senders))


def send_letters(stop: threading.Event, every: float, channel: str) -> None:
    """Those of one channel."""
    resting: dict[str, object] = {}
    while not stop.is_set():
        heartbeat.move()
        attempt(partial(deliver_due, resting=resting, go_on=lambda: go_on(stop), channels=[channel]))
        rest(stop, every)


def go_on(stop: threading.Event) -> bool:
    """Whether another letter may be begun."""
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
    try:
        call_command("tick")
    except SystemExit:
        logger.warning("the clock had failures; it runs again in a minute")


def attempt(one: Callable[[], object]) -> None:
    """A database that is away for a while must not end the worker, nor one failure the next work."""
    try:
        one()
    except Exception:
        logger.exception("round failed; trying again")


def beat(stop: threading.Event, line: Connection) -> None:
    """Tell the watching process and everybody who looks that work goes on.

    Silent once a thread stands still or only a new process can send SMS: then the watching one begins anew.
    """
    while not stop.is_set() and heartbeat.is_moving() and not channels.is_stuck():
        try:
            line.send_bytes(b".")
        except OSError:  # whoever watched is gone
            os.kill(os.getpid(), signal.SIGTERM)
            return
        attempt(heartbeat.show_life)
        rest(stop, BEAT)


def rest(stop: threading.Event, seconds: float) -> None:
    """Without the connection: one that broke meanwhile must not break the next round too."""
    close_old_connections()
    stop.wait(seconds)
