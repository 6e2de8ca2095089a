"""What the sweep times, and what one run of it costs."""

from typing import NamedTuple

GROUPS = {
    "page": "pages outside the admin",
    "admin": "admin pages",
    "api": "API",
    "file": "files and feeds",
    "write": "writes",
    "command": "commands and jobs",
}


class Task(NamedTuple):
    """``name`` is the same in every data set: for a request, its view with the names in its query string."""

    group: str
    name: str
    role: str = ""
    url: str = ""


class Cost(NamedTuple):
    milliseconds: float
    queries: float
