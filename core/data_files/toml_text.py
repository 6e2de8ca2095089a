"""A lenient TOML parser that reports every error with its line.

``tomllib`` stops at the first error, so that statement is repaired, or reported and dropped, and parsing is retried.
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
PLACE = re.compile(r"\(at line (\d+), column \d+\)")
ASSIGNMENT = re.compile(r"(\s*[\w.-]+\s*=\s*)(.*?)(\s*(?:#.*)?)")
TEXT = re.compile(r"""("(?:[^"\\]|\\.)*"|'[^']*')""")
DAY = re.compile(r"\b(\d{4}[-/.]\d{1,2}[-/.]\d{1,2})\b")
CURLY = re.compile(r"[«“”„](.*)[»“”]")
KEY_PARTS = re.compile(r"[^.\[\]]+|\[\d+\]")


@dataclass
class Reading:
    """The parsed table, the errors as (line, reason), and the repaired text."""

    table: dict[str, Any]
    text: str
    mistakes: list[tuple[int, str]] = field(default_factory=list)
    left_out: dict[int, str] = field(default_factory=dict)
    is_too_deep: bool = False

    def misses(self, key: str) -> bool:
        """Whether the key was in a dropped line or table header, and so should not be reported as missing."""
        table, _dot, name = key.rpartition(".")
        first = self.line_of(table)
        lines = self.text.split("\n")
        last = next(
            (number for number, line in enumerate(lines, 1) if number > first and line.startswith("[")), len(lines)
        )
        return any(
            re.search(rf"\b{re.escape(name)}\b", line) and (first <= number < last or line.startswith("["))
            for number, line in self.left_out.items()
        )

    def line_of(self, key: str) -> int:
        """The line where ``meeting[0].agenda[2].kind`` begins, or the table above it where it is missing; 0 for none.

        It is the first line after which the text, cut off there, holds the key.
        """
        lines = self.text.split("\n")
        parts = KEY_PARTS.findall(key)
        while parts and not holds(self.table, parts):
            parts.pop()
        if not parts:
            return 0
        return bisect_left(range(len(lines)), x=True, key=lambda count: holds(whole_beginning(lines, count), parts))


def read_toml(text: str) -> Reading:
    """Parse the whole text. Decimals stay exact."""
    reading = Reading({}, text.replace("\r\n", "\n") + "\n")
    try:
        read_statements(reading)
    except RecursionError:
        reading.table = {}
        reading.is_too_deep = True
    return reading


def read_statements(reading: Reading) -> None:
    for _attempt in range(MOST_MISTAKES):
        try:
            reading.table = parse(reading.text)
        except tomllib.TOMLDecodeError as error:
            mend_or_leave_out(reading, error)
        else:
            break
    reading.mistakes.sort()


def parse(text: str) -> dict[str, Any]:
    return tomllib.loads(text, parse_float=Decimal)


def mend_or_leave_out(reading: Reading, error: tomllib.TOMLDecodeError) -> None:
    lines = reading.text.split("\n")
    found = PLACE.search(str(error))
    last = int(found[1]) if found else len(lines)
    mended = mend(lines[last - 1])
    if mended != lines[last - 1]:
        lines[last - 1] = mended
    else:
        first = statement_start(lines, last)
        reading.mistakes.append((first, reason(lines[first - 1 : last], str(error))))
        end = last if first == last or not begins_statement(lines[last - 1]) else last - 1
        if lines[first - 1].lstrip().startswith("["):  # else its keys would count for the table above
            end = next((n for n in range(end, len(lines)) if lines[n].startswith("[")), len(lines))
        reading.left_out |= dict(enumerate(lines[first - 1 : end], first))
        lines[first - 1 : end] = [""] * (end - first + 1)
    reading.text = "\n".join(lines)


def mend(line: str) -> str:
    """Repair Persian digits, dates and curly quotes outside strings: ``years = ۳`` → ``years = 3``."""
    parts = ASSIGNMENT.fullmatch(line)
    if parts is None:
        return line
    before, value, after = parts.groups()
    curly = CURLY.fullmatch(value)
    if curly and not re.search(r'["\\]', curly[1]):
        return f'{before}"{curly[1]}"{after}'
    pieces = TEXT.split(value)
    pieces[::2] = [DAY.sub(r'"\1"', to_latin(piece)) for piece in pieces[::2]]
    return before + "".join(pieces) + after


def begins_statement(line: str) -> bool:
    return re.match(r"\s*(\[\[?[\w.-]+\]\]?|[\w.-]+\s*=)", line) is not None


def statement_start(lines: list[str], last: int) -> int:
    """The first line of the statement that ends, or fails, in line ``last``: all before it can be read by itself."""
    long_texts = [number for number, line in enumerate(lines[:last], 1) if '"""' in line or "'''" in line]
    if long_texts and not is_whole("\n".join(lines[: long_texts[-1]])):
        return long_texts[-1]  # an unclosed multi-line string
    first = last
    while first > 1 and not is_whole("\n".join(lines[: first - 1])):
        first -= 1
    while first < last and not lines[first - 1].partition("#")[0].strip():
        first += 1
    return first


def is_whole(text: str) -> bool:
    try:
        parse(text)
    except tomllib.TOMLDecodeError:
        return False
    return True


def whole_beginning(lines: list[str], count: int) -> dict[str, Any]:
    """Parse the first ``count`` lines, extended to the end of an unfinished value."""
    for end in range(count, len(lines) + 1):
        try:
            return parse("\n".join(lines[:end]))
        except tomllib.TOMLDecodeError:
            continue
    return {}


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


def reason(statement: list[str], error: str) -> str:
    """Guess the statement's mistake and suggest a fix."""
    line = statement[0].strip()
    name, equals, value = (part.strip() for part in line.partition("="))
    if re.search("Cannot overwrite|Cannot declare|Duplicate", error):
        return _("“%(name)s” appears twice. Remove one of them.") % {"name": name.strip("[]")}
    if line.startswith("["):
        return _("Write section headers like [cluster] or [[institution]].")
    if equals and not value:
        return _("The value is missing. Add it after the equals sign, or put # at the start of the line.")
    if not equals or ('"' in value[1:] and value[0] not in "\"'[{"):
        words = _("Write a key, an equals sign and a value, such as %(example)s, or start a comment with #.")
        return words % {"example": 'name = "…"'}
    return reason_of_value(name, value, is_long=len(statement) > 1)


def reason_of_value(name: str, value: str, *, is_long: bool) -> str:
    if is_long or value.startswith(("[", "{", '"""', "'''")):
        return _("A closing bracket or quotation mark is missing.")
    if value.startswith(('"', "'")):
        words = _("The text has no closing quotation mark, or has one inside it. Write it like this: %(example)s.")
        return words % {"example": f'{name} = "…"'}
    text = value.partition("#")[0].strip()
    return _("Put the text in quotation marks: %(example)s.") % {"example": f'{name} = "{text}"'}
