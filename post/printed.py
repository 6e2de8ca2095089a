"""A copy of the messages that this run of the demo printed to its terminal.

The demo creates the file when it starts and deletes it when it stops. Without the file nothing is recorded.
"""

import datetime as dt
import json
import os
import re
from collections import deque
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from django.conf import settings
from django.utils import timezone

from core.paths import printed_messages_path
from core.system import remove_file

MOST_SHOWN = 100


@dataclass(frozen=True)
class PrintedMessage:
    at: dt.datetime
    to: str
    subject: str
    body: str

    @property
    def is_persian(self) -> bool:
        """By most of its letters, links aside: an English message may quote a Persian name."""
        letters = [letter for letter in re.sub(r"https?://\S+", "", self.body) if letter.isalpha()]
        return 2 * sum(letter.isascii() for letter in letters) < len(letters)


def path() -> Path:
    return printed_messages_path(urlsplit(settings.SITE_URL).port or 0)


def start() -> None:
    path().parent.mkdir(exist_ok=True)
    remove_file(path())
    path().touch(mode=0o600)


def record(*, to: str, body: str, subject: str = "") -> None:
    """One unbuffered write, because the server and the worker append at the same time."""
    if not settings.DEMO:
        return
    line = json.dumps([timezone.now().isoformat(), to, subject, body]) + "\n"
    with suppress(OSError), os.fdopen(os.open(path(), os.O_WRONLY | os.O_APPEND), "ab", buffering=0) as file:
        file.write(line.encode())


def latest() -> list[PrintedMessage]:
    """The newest first, without a line that is still being written."""
    if not path().exists():
        return []
    with path().open(encoding="utf-8") as file:
        rows = [json.loads(line) for line in deque(file, MOST_SHOWN) if line.endswith("\n")]
    return [PrintedMessage(dt.datetime.fromisoformat(at), *texts) for at, *texts in reversed(rows)]
