"""What ``host`` remembers on the disk, outside the database that a restore replaces.

The database and these files cannot change in one step. So a swap is announced first, with a number that only the new
database has. Whoever starts next compares the two, and either completes the records or drops the announcement.
"""

import json
import sqlite3
from contextlib import closing
from dataclasses import asdict, dataclass, field
from pathlib import Path

from core.env_file import read_text
from core.hosting import record_path, recorded_release
from core.paths import data_folder
from core.system import remove_file, remove_folder
from ops.backups.damage import Condition, try_opening
from ops.backups.folders import give_name
from ops.backups.settings_file import write_settings
from ops.hosting.stored_settings import store_settings

SETTING_UP = "setting up"  # in place of a release, until the first start is through


@dataclass(frozen=True)
class Swap:
    """What holds once the live database has ``stamp`` as its ``user_version``."""

    stamp: int
    release: str
    restored: str = ""  # the name of the backup
    settings: dict[str, str] = field(default_factory=dict)  # those taken from it
    backup: str = ""  # the name of the upgrade's backup


def database_path() -> Path:
    return data_folder() / "db.sqlite3"


def backup_folder() -> Path:
    return data_folder() / "backups"


def attempt_folder() -> Path:
    """Holds the backup of an upgrade until it succeeds, so that a platform's retries do not fill the disk."""
    return backup_folder() / "upgrade-attempt"


def record_release(release: str) -> None:
    write_settings(release, record_path("release"))


def restored_names() -> list[str]:
    return read_text(record_path("restored")).splitlines()


def has_data() -> bool:
    """Whether the database has tables. A damaged one counts, so that nothing is set up over it."""
    return database_path().exists() and try_opening(database_path()) is not Condition.EMPTY


def is_new_portal() -> bool:
    release = recorded_release()
    return release == SETTING_UP or not (release or has_data())


def read_stamp() -> int | None:
    """0 without a database, and None if it cannot be read."""
    if not has_data():
        return 0
    if try_opening(database_path()) is not Condition.SOUND:
        return None
    try:
        with closing(sqlite3.connect(database_path())) as database:
            return int(database.execute("PRAGMA user_version").fetchone()[0])
    except sqlite3.Error:
        return None


def announce_swap(swap: Swap) -> None:
    write_settings(json.dumps(asdict(swap)), record_path("swap"))


def announced_swap() -> Swap | None:
    text = read_text(record_path("swap"))
    return Swap(**json.loads(text)) if text else None


def settle_swap() -> Swap | None:
    """Record and return the announced swap if it took place. Idempotent; only for the holder of the lock."""
    swap = announced_swap()
    if swap is None:
        return None
    stamp = read_stamp()
    if stamp is None:
        return None  # a later start may be able to tell
    is_done = stamp == swap.stamp
    if is_done:
        record_swap(swap)
    remove_file(record_path("swap"))
    return swap if is_done else None


def record_swap(swap: Swap) -> None:
    store_settings(swap.settings)
    if swap.restored:
        names = dict.fromkeys([*restored_names(), swap.restored])
        write_settings("\n".join(names), record_path("restored"))
    if swap.backup and (attempt_folder() / swap.backup).exists():
        give_name(attempt_folder() / swap.backup, backup_folder() / swap.backup)
    discard_attempt()
    record_release(swap.release)


def discard_attempt() -> None:
    remove_folder(attempt_folder())
