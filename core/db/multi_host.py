"""The connection class for a ``DATABASE_URL`` with several hosts; ``core.db.failover`` decides when it is used."""

import logging
import os
import threading
from typing import Any

import psycopg
from django.db import connection

from core.db.failover import IS_WAITED_FOR_IN_VAIN

logger = logging.getLogger(__name__)
LOOK_AGAIN = 2  # seconds


class EitherServer(psycopg.Connection[Any]):
    """The server that takes writes. While nothing can be saved, one that can be read.

    That is so while no server takes writes, and while the standby is away for which each write waits: a page that wrote
    would wait with it, and soon all processes would. A thread of each process looks how it stands, so that no page has
    to find out.
    """

    lock = threading.Lock()
    watched_by = 0  # the process that has the thread: one that was forked from it has none
    only_to_read: dict[str, Any] = {}  # what connections differ in while nothing can be saved
    stale = 0  # how often they still have to be made anew: one that is just being made escapes the first time

    @classmethod
    def connect(cls, conninfo: str = "", **wanted: Any) -> "EitherServer":
        cls.begin_to_watch(conninfo, wanted)
        if not cls.only_to_read:
            try:
                return super().connect(conninfo, **wanted)
            except psycopg.OperationalError as error:
                logger.warning("no database server takes writes: %s", type(error).__name__)
        try:
            found = super().connect(conninfo, **(wanted | {"target_session_attrs": "any"} | cls.only_to_read))
        except psycopg.OperationalError:
            cls.learn({})
            raise
        cls.learn(cls.only_to_read or {"host": found.info.host, "port": found.info.port})
        return found

    @classmethod
    def learn(cls, only_to_read: dict[str, Any]) -> None:
        if cls.only_to_read != only_to_read:
            cls.only_to_read, cls.stale = only_to_read, 2

    @classmethod
    def begin_to_watch(cls, conninfo: str, wanted: dict[str, Any]) -> None:
        with cls.lock:
            if cls.watched_by != os.getpid():
                cls.watched_by = os.getpid()
                threading.Thread(target=cls.watch, args=(conninfo, wanted), daemon=True).start()

    @classmethod
    def watch(cls, conninfo: str, wanted: dict[str, Any]) -> None:
        """Ask the server that takes writes, whichever it is, for as long as the process lives."""
        pause = threading.Event()
        refusing = wanted.get("options", "") + " -c default_transaction_read_only=on"
        while True:
            try:
                with psycopg.connect(conninfo, **wanted) as server:
                    while True:
                        (in_vain,) = server.execute(IS_WAITED_FOR_IN_VAIN).fetchall()[0]
                        cls.learn({"options": refusing, "target_session_attrs": "primary"} if in_vain else {})
                        if cls.stale:
                            cls.stale -= 1
                            logger.warning("writes wait for a standby that is away" if in_vain else "writes are taken")
                            connection.pool.drain()  # type: ignore[attr-defined]  # PostgreSQL's has one
                        pause.wait(LOOK_AGAIN)
            except psycopg.Error:  # connect() meets the same, and takes the standby
                pause.wait(LOOK_AGAIN)
