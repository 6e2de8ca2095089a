"""Parse TOML with Persian digits, and find the line of each error and key.

``tomllib`` stops at the first error, so that line is reported and left out, and parsing is retried.
"""

import re
import tomllib
from bisect import bisect_left
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _

from persian.digits import to_latin

MOST_MISTAKES = 100
ERROR_LINE = re.compile(r"\(at line (\d+), column \d+\)")
STRING_OR_COMMENT = re.compile(r'''("""(?:[^\\]|\\[\s\S])*?"""|\'\'\'[\s\S]*?\'\'\'|"(?:[^"\\\n]|\\.)*"|'.*?'|#.*)''')
KEY_PARTS = re.compile(r"[^.\[\]]+|\[\d+\]")


@dataclass
class Reading:
    """The parsed table, the errors as (line, reason), and the lines that could and could not be parsed."""

    lines: list[str]
    table: dict[str, Any] = field(default_factory=dict)
    mistakes: list[tuple[int, str]] = field(default_factory=list)
    left_out: str = ""
    is_too_deep: bool = False

    def misses(self, key: str) -> bool:
        """Whether a line that was left out names the key, which should then not be reported as missing."""
        return key.rpartition(".")[2] in re.findall(r"\w+", self.left_out)

    def line_of(self, key: str) -> int:
        """The line where ``meeting[0].agenda[2].kind`` begins, or the table above it where it is missing; 0 for none.

        It is the first line after which the text, cut off there, holds the key.
        """
        parts = KEY_PARTS.findall(key)
        while parts and not holds(self.table, parts):
            parts.pop()
        if not parts:
            return 0
        counts = range(len(self.lines))
        return bisect_left(counts, x=True, key=lambda count: holds(whole_beginning(self.lines, count), parts))


def read_toml(text: str) -> Reading:
    """Parse the whole text. Decimals stay exact."""
    pieces = STRING_OR_COMMENT.split(text.replace("\r\n", "\n"))
    pieces[::2] = map(to_latin, pieces[::2])
    reading = Reading([*"".join(pieces).split("\n"), ""])
    for _attempt in range(MOST_MISTAKES):
        try:
            reading.table = parse(reading.lines)
            break
        except tomllib.TOMLDecodeError as error:
            leave_out(reading, str(error))
        except RecursionError:
            reading.is_too_deep = True
            break
    return reading


def parse(lines: list[str]) -> dict[str, Any]:
    return tomllib.loads("\n".join(lines), parse_float=Decimal)


def try_parse(lines: list[str]) -> dict[str, Any] | None:
    try:
        return parse(lines)
    except tomllib.TOMLDecodeError:
        return None


def leave_out(reading: Reading, error: str) -> None:
    """Report the statement that failed, and blank it."""
    lines = reading.lines
    found = ERROR_LINE.search(error)
    last = int(found[1]) if found else len(lines)
    first = next(number for number in range(last, 0, -1) if try_parse(lines[: number - 1]) is not None)
    is_header = lines[first - 1].lstrip().startswith("[")
    if "Cannot overwrite" in error or "Cannot declare" in error:
        name = lines[first - 1].partition("=")[0].strip(" []")
        reason = _("“%(name)s” appears twice. Remove one of them.") % {"name": name}
    elif is_header:
        reason = _("Write section headers like [cluster] or [[institution]].")
    else:
        reason = _(
            "This cannot be read. Write a key, an equals sign and a value. Put text and Jalali dates between two "
            'straight quotation marks (name = "…"), and close every bracket.'
        )
    reading.mistakes.append((first, reason))
    # After a wrong header or an unclosed value, nothing shows which table the lines below belong to.
    end = len(lines) if is_header or first < last else last
    reading.left_out += "\n".join(["", *lines[first - 1 : end]])
    lines[first - 1 : end] = [""] * (end - first + 1)


def whole_beginning(lines: list[str], count: int) -> dict[str, Any]:
    """Parse the first ``count`` lines, extended to the end of an unfinished value."""
    tables = (try_parse(lines[:end]) for end in range(count, len(lines) + 1))
    return next((table for table in tables if table is not None), {})


def holds(table: Any, parts: list[str]) -> bool:
    for part in parts:
        if part.startswith("["):
            number = int(part[1:-1])
            if not isinstance(table, list) or number >= len(table):
                return False
            table = table[number]
        elif isinstance(table, dict) and part in table:
            table = table[part]
        else:
            return False
    return True
