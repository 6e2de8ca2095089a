"""Maintenance mode: during an upgrade or restore, pages answer 503 and the worker pauses.

One file tells every process of the portal. It lies among the uploads, which all of them can reach and write.
"""

import json
import time
from pathlib import Path
from typing import Any

from django.conf import settings

NAME = "maintenance.json"
BEGAN = time.time()  # this process, or the one that it was forked from: later files are not its code


def is_resting() -> bool:
    """Whether this process must leave the tables alone."""
    facts = read()
    return facts is not None and not (facts["is_done"] and facts["begun"] < BEGAN)


def is_outdated() -> bool:
    """Whether the tables are now those of a later release than the one that this process runs."""
    facts = read()
    return facts is not None and facts["is_done"] and facts["begun"] >= BEGAN


def begin() -> None:
    """From now on nobody else touches the tables."""
    write({"begun": time.time(), "is_done": False, "notes": {}})


def note(**notes: str) -> None:
    """For whoever has to go on when this process is killed."""
    facts = read()
    if facts is not None:
        write(facts | {"notes": facts["notes"] | notes})


def finish() -> None:
    """The tables are ready for processes that begin from now on; those from before wait until they are replaced."""
    write((read() or {"begun": time.time(), "notes": {}}) | {"is_done": True})


def end() -> None:
    """Everybody goes on."""
    place().unlink(missing_ok=True)


def end_if_finished() -> None:
    """Called by the web process as it begins: its code is the new one."""
    facts = read()
    if facts is not None and facts["is_done"]:
        end()


def read() -> dict[str, Any] | None:
    """An empty file, made by hand, is enough to let everybody rest."""
    try:
        facts: dict[str, Any] = json.loads(place().read_text(encoding="utf-8"))
    except (FileNotFoundError, NotADirectoryError):
        return None
    except ValueError:
        return {"begun": 0, "is_done": False, "notes": {}}
    return facts


def write(facts: dict[str, Any]) -> None:
    """Whole or not at all, because others read it at any moment."""
    place().parent.mkdir(parents=True, exist_ok=True)
    new = place().with_suffix(".new")
    new.write_text(json.dumps(facts), encoding="utf-8")
    new.replace(place())


def place() -> Path:
    return Path(settings.MEDIA_ROOT) / NAME
