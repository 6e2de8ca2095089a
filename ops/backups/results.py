"""The last result of the second copy and of each nightly check, stored beside the backups for the monitor."""

import json
import time
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from django.conf import settings

from core.system import create_private_folder
from ops.backups.folders import write_durably

PREFIX = ".result-"
COPY = "backup_copy"
LONGEST = 300  # characters of a problem


class Result(NamedTuple):
    at: float
    problem: str  # empty if all was well


def record_result(name: str, problem: str) -> None:
    record(name, Result(time.time(), problem[:LONGEST]))


def record(name: str, values: Sequence[object]) -> None:
    """A folder that cannot be written takes no backup either, and that raises its own alert."""
    path = Path(settings.BACKUP_ROOT) / f"{PREFIX}{name}"
    with suppress(OSError):
        create_private_folder(path.parent, parents=True)
        write_durably(path, json.dumps(values).encode())


def last_result(name: str) -> Result | None:
    values = read_record(name)
    return Result(*values) if values else None


def read_record(name: str) -> list[Any]:
    try:
        return list(json.loads((Path(settings.BACKUP_ROOT) / f"{PREFIX}{name}").read_bytes()))
    except (OSError, ValueError):
        return []
