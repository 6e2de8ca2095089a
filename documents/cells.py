"""Cell and line contents of printed documents: plain data that both the PDF and the Word writer accept.

A text is a string, or a list of a letter and what it says: ``p`` Persian on an English page, ``c`` a code, ``n`` a
number, ``s`` a status, ``m`` quiet words, ``b`` strong ones, ``+`` several below each other, ``j`` several in one line,
``k`` the sample mark, ``bar`` three percents as a bar. Nothing in it can be markup.
"""

from typing import Any

Cell = Any  # a string, or a list as above


def code(text: str | None) -> Cell:
    """A key, a hash, a file's name: Latin, in its own order."""
    return ["c", text or "—"]


def figure(text: str) -> Cell:
    """A number as it is written in the language of the page."""
    return ["n", text]


def quiet(text: str) -> Cell:
    return ["m", text] if text else ""


def strong(text: str) -> Cell:
    return ["b", text] if text else ""


def stacked(*cells: Cell) -> Cell:
    """Below each other; what is empty is left out."""
    return ["+", [cell for cell in cells if cell not in ("", None)]]


def beside(*cells: Cell) -> Cell:
    """Beside each other; what is empty is left out."""
    return ["j", [cell for cell in cells if cell not in ("", None)]]
