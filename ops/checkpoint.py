"""Leave everything in ``db.sqlite3`` when the portal stops, since that is when people copy the file."""

import sqlite3
import sys
from contextlib import closing
from pathlib import Path

from django.conf import settings

from ops.backups.damage import PATIENCE, try_opening


def merge_write_ahead_log() -> None:
    """SQLite does it when the last connection closes, but a process that is ended by a signal closes none."""
    database = settings.DATABASES["default"]
    if not database["ENGINE"].endswith("sqlite3"):
        return
    file = Path(database["NAME"]).resolve()
    log = file.with_name(f"{file.name}-wal")
    if not log.exists() or try_opening(file).is_lost:  # the log may be all that is left of a damaged database
        return
    if not checkpoint(file):
        sys.stderr.write(f"The latest entries may still be in {log}. If you copy {file.name}, copy that file too.\n")


def checkpoint(file: Path) -> bool:
    """Whether all of the log was merged. Another program's open transaction prevents that, and so does a full disk."""
    try:
        with closing(sqlite3.connect(file, timeout=PATIENCE)) as database:
            is_busy, _pages, _merged = database.execute("PRAGMA wal_checkpoint(FULL)").fetchone()
    except sqlite3.Error:
        return False
    return not is_busy
