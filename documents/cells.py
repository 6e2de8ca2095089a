"""Cell and line contents of printed documents: plain data that both the PDF and the Word writer accept.

A text is a string, or a list of a tag and its content: ``p`` Persian on an English page, ``c`` a code, ``n`` a number,
``s`` a status, ``m`` muted text, ``b`` bold text, ``+`` several below each other, ``j`` several in one line, ``k`` the
sample mark, ``bar`` three percents as a bar. Nothing in it can be markup.
"""

from typing import Any

Cell = Any  # a string, or a list as above


def code(text: str | None) -> Cell:
    """A key, hash or file name, shown left to right."""
    return ["c", text or "—"]


def figure(text: str) -> Cell:
    """An already localised number."""
    return ["n", text]


def persian(text: str) -> Cell:
    """A typed text, which is right to left if it has a Persian letter, even after a Latin word."""
    return ["p", text] if text else ""


def quiet(text: Cell) -> Cell:
    return ["m", text] if text else ""


def strong(text: str) -> Cell:
    return ["b", text] if text else ""


def stacked(*cells: Cell) -> Cell:
    """The non-empty cells, one per line."""
    return ["+", [cell for cell in cells if cell not in ("", None)]]


def beside(*cells: Cell) -> Cell:
    """The non-empty cells on one line."""
    return ["j", [cell for cell in cells if cell not in ("", None)]]
