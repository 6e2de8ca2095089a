"""Log formatters, text and JSON, that redact secrets and personal data.

What our code and the libraries say in words stays. What they put in is cleaned: of an address only the page remains; of
a failure its kind and the lines of code that it came through, because its text may repeat what somebody typed.
"""

import json
import logging
import re
import traceback
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from ops.backups.damage import is_damage

DAMAGED = "The database is damaged. Restore a backup; `start` and `host` name one when they begin."
HIDDEN = "…"
LONGEST = 2000  # characters of untrusted text
URL = re.compile(r"https?://[^\s\"'<>]+")
PATH = re.compile(r"(?<![\w.:/…-])/[^\s\"'<>]+")
WORD = re.compile(r"[^\s\"'<>()\[\]{},;/=]+")
NUMBER = re.compile(r"\+?\d{6,}[.:]?")  # a code, phone number or national ID in text
PLAIN = re.compile(r"[a-z]{1,14}(?:[-_.][a-z]{1,14})*|v?\d{1,5}")  # path segments that are safe to log
TELL_OF_CODE = (AttributeError, ImportError, NameError, ConnectionError, TimeoutError)
TELL_OF_SETTINGS = {"OperationalError", "ImproperlyConfigured", "CommandError", "gaierror", "PoolTimeout"}


class LineFormatter(logging.Formatter):
    """Human-readable log lines."""

    def format(self, record: logging.LogRecord) -> str:
        moment = self.formatTime(record)
        lines = [f"{moment} {record.levelname} {record.name} {words_of(record)}"]
        return "\n".join(lines + story_of(record))


class JsonFormatter(logging.Formatter):
    """One JSON object per line."""

    def format(self, record: logging.LogRecord) -> str:
        said: dict[str, Any] = {
            "time": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname,
            "logger": record.name,
            "message": words_of(record),
            "process": record.process,
        }
        if status := getattr(record, "status_code", None):
            said["status"] = status
        if story := story_of(record):
            said["error"] = "\n".join(story)
        return json.dumps(said, ensure_ascii=False)


FORMATTERS = {"line": LineFormatter, "json": JsonFormatter}


def words_of(record: logging.LogRecord) -> str:
    """The redacted message on one line, with a resolved path replaced by its URL pattern."""
    arguments = record.args
    if record.name == "gunicorn.access":
        text = record.getMessage()  # of parts that ``ops.gunicorn_logs`` cleaned
    elif isinstance(arguments, Mapping):
        text = clean(record.getMessage())
    elif arguments:
        path, page = page_of(record)
        cleaned = tuple(page if path and one == path else clean_argument(one) for one in arguments)
        text = str(record.msg) % cleaned
    else:
        text = clean(str(record.msg))
    return " ".join(text.splitlines())


def page_of(record: logging.LogRecord) -> tuple[str, str]:
    """The path that Django logs, and the pattern behind it where there is one."""
    request = getattr(record, "request", None)
    path = getattr(request, "path", "")
    match = getattr(request, "resolver_match", None)
    return path, f"/{match.route}" if match else clean_path(path)


def clean_argument(value: object) -> object:
    if isinstance(value, int | float):
        return value
    return reason_of(value) if isinstance(value, BaseException) else clean(str(value))


def clean(text: str) -> str:
    text = URL.sub(lambda found: clean_url(found[0]), text[:LONGEST])
    text = PATH.sub(lambda found: clean_path(found[0]), text)
    return WORD.sub(lambda found: HIDDEN if is_personal(found[0]) else found[0], text)


def is_personal(word: str) -> bool:
    """Whether the word looks like an address, a personal number, non-Latin text or a token."""
    if "@" in word or NUMBER.fullmatch(word) or any(letter > "\x7f" and letter.isalnum() for letter in word):
        return True
    letters = sum(map(str.isalpha, word))
    digits = sum(map(str.isdigit, word))
    return len(word) >= 20 and letters > 3 and digits > 0 and ("_" not in word or not word.islower())


def clean_url(url: str) -> str:
    parts = urlsplit(url)
    return f"{parts.scheme}://{parts.hostname}{clean_path(parts.path)}"


def clean_path(path: str) -> str:
    """Drop the query and mask segments that may be secrets or names. Local file paths are unchanged."""
    parts = path.partition("?")[0].split("/")
    if len(parts) > 2 and parts[1] and Path("/", parts[1]).is_dir():
        return "/".join(parts)
    return "/".join(part if not part or PLAIN.fullmatch(part) else HIDDEN for part in parts)


def story_of(record: logging.LogRecord) -> list[str]:
    """The traceback and exception of each chained error, root cause first.

    A damaged database gets one line, because its tracebacks say nothing and would bury the advice of the start.
    """
    error = record.exc_info[1] if record.exc_info else None
    story: list[str] = []
    while error is not None:
        if is_damage(error):
            return [DAMAGED]
        frames = "".join(traceback.format_tb(error.__traceback__)).rstrip()
        story[:0] = [part for part in (frames, reason_of(error)) if part]
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
    return story


def reason_of(error: BaseException) -> str:
    """The exception's type, with its message only if it concerns code, a server or a setting."""
    kind = type(error).__name__
    is_known = type(error) in TELL_OF_CODE or isinstance(error, ConnectionError) or kind in TELL_OF_SETTINGS
    return f"{kind}: {clean(str(error))}" if is_known else kind
