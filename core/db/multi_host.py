"""The connection class for a ``DATABASE_URL`` with several hosts; ``core.db.failover`` decides when it is used."""

import logging
import os
import threading
from typing import Any

import psycopg
from django.db import connection

from core.db.replication import IS_WAITED_FOR_IN_VAIN

logger = logging.getLogger(__name__)
LOOK_AGAIN = 2  # seconds


class EitherServer(psycopg.Connection[Any]):
    """Connects to the primary, or read-only while writes are impossible.

    Writes are impossible without a primary, or while the synchronous standby is down: they would block until every
    process hung. A thread in each process monitors this, so that requests need not.
    """

    lock = threading.Lock()
    watched_by = 0  # PID that owns the thread; threads do not survive a fork
    only_to_read: dict[str, Any] = {}  # connection overrides in read-only mode
    stale = 0  # pool drains still due; a connection being opened escapes the first

    @classmethod
    def connect(cls, conninfo: str = "", **wanted: Any) -> EitherServer:
        cls.begin_to_watch(conninfo, wanted)
        if not cls.only_to_read:
            try:
                return super().connect(conninfo, **wanted)
            except psycopg.OperationalError as error:
                logger.warning("no database server takes writes: %s", type(error).__name__)
        any_server: dict[str, Any] = wanted | {"target_session_attrs": "any"} | cls.only_to_read
        try:
            found = super().connect(conninfo, **any_server)
        except psycopg.OperationalError:
            cls.learn({})
            raise
        cls.learn(cls.only_to_read or {"host": found.info.host, "port": found.info.port})
        return found

    @classmethod
    def learn(cls, only_to_read: dict[str, Any]) -> None:
        if cls.only_to_read != only_to_read:
            cls.only_to_read = only_to_read
            cls.stale = 2

    @classmethod
    def begin_to_watch(cls, conninfo: str, wanted: dict[str, Any]) -> None:
        with cls.lock:
            if cls.watched_by != os.getpid():
                cls.watched_by = os.getpid()
                threading.Thread(target=cls.watch, args=(conninfo, wanted), daemon=True).start()

    @classmethod
    def watch(cls, conninfo: str, wanted: dict[str, Any]) -> None:
        """Poll the current primary for the life of the process."""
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
            except psycopg.Error:  # connect() fails too and uses the standby
                pause.wait(LOOK_AGAIN)
