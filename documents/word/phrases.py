"""Find the phrases that run against the direction of their Word run.

Word orders everything in a ``w:rtl`` run from right to left, also Latin words and the numbers of a date
(ISO 29500-1, 17.3.2.30). Possessive quantifiers keep the time linear in the text's length.
"""

import re
from dataclasses import replace

from documents.word.texts import MARKS, Line, Run

LATIN = "A-Za-zªµºÀ-ÖØ-öø-\u024f\u0370-\u052f\u1e00-\u1eff"  # with Greek and Cyrillic
PERSIAN_LETTERS = "\u05d0-\u05ea\u0621-\u064a\u066e-\u06d3\ufb1d-\ufdff\ufe70-\ufefc"  # with Arabic and Hebrew
PERSIAN_DIGITS = "\u0660-\u0669\u06f0-\u06f9"
PERSIAN_PUNCTUATION = "،؛؟"
MODIFIERS = "\u0300-\u036f²³¹\u2070-\u209c"  # accents, superscripts and subscripts
PAIRS = ("()", "[]", "«»", "“”", '""')


def continuation(own: str, foreign: str) -> str:
    """A pattern for the rest of a phrase: more of its ``own`` characters, and whole brackets or quotations."""
    escaped = [[re.escape(sign) for sign in pair] for pair in PAIRS]
    enclosed = "|".join(f"{left}[^{left}{right}{foreign}]*+{right}" for left, right in escaped)
    gap = f"[^{own}{foreign}{re.escape(''.join(PAIRS))}]*+"
    return f"(?:{gap}(?:[{own}]++|{enclosed}))*"


MAILBOX = r"(?<![0-9._+-])[0-9][0-9._+-]*+(?:[A-Za-z][A-Za-z0-9._+-]*+)?@"  # 0912.ali@
NUMBER_PREFIX = r"(?<![0-9])(?<![0-9][.,])[0-9]++(?:[.,][0-9]++)*"  # 3D, 2.5GHz
SIGN_PREFIX = r'(?<![^\s(\[«“"\u200f])[.@#/]'  # .NET, but not the full stop of the word before
SUFFIX = r"(?:#|\+\++|[%™®]|[+/=]++(?!\w))?"  # C#, C++, the end of a URL
LATIN_REST = continuation(rf"{LATIN}\d{MODIFIERS}", PERSIAN_LETTERS + PERSIAN_PUNCTUATION)
LATIN_PHRASE = f"(?:{MAILBOX}|{NUMBER_PREFIX}|{SIGN_PREFIX})?[{LATIN}]{LATIN_REST}{SUFFIX}"
DATE = r"(?<!\d)\d++(?:/\d++)+"
LEFT_TO_RIGHT = re.compile(f"({LATIN_PHRASE}|{DATE})")
PERSIAN_REST = continuation(f"{PERSIAN_LETTERS}{PERSIAN_DIGITS}\u064b-\u065f؟", LATIN)
# Only quotation marks say where a Persian title with Latin words ends in an English sentence.
PERSIAN_QUOTATION = f"(?<=“)[^“”{LATIN}{PERSIAN_LETTERS}]*+[{PERSIAN_LETTERS}][^“”]*+(?=”)"
RIGHT_TO_LEFT = re.compile(f"({PERSIAN_QUOTATION}|[{PERSIAN_LETTERS}]{PERSIAN_REST})")
LATIN_LETTER = re.compile(f"[{LATIN}]")
PERSIAN_SIGNS = re.compile("([\u0600-\u06ff]++)")


def split_by_direction(run: Run) -> Line:
    """The run's own text and the phrases that oppose it, in reading order."""
    pattern = LEFT_TO_RIGHT if run.is_rtl else RIGHT_TO_LEFT
    parts = []
    for at, text in enumerate(pattern.split(run.text)):
        if at % 2:
            parts.append(replace(run, text=with_marks(text, is_rtl=not run.is_rtl), is_rtl=not run.is_rtl))
        elif text:
            parts.append(replace(run, text=text))
    return parts or [run]


def with_marks(phrase: str, *, is_rtl: bool) -> str:
    """LibreOffice ignores a run's direction, and would move the sign of “C#” or “.NET” to the other side."""
    if is_rtl:
        return phrase
    before = "" if phrase[0].isalnum() else MARKS[False]
    after = "" if phrase[-1].isalnum() else MARKS[False]
    return before + phrase + after


def split_by_font(run: Run) -> Line:
    """Persian digits need the Persian font, which may have no Latin letters."""
    if not LATIN_LETTER.search(run.text):
        return [run]
    return [replace(run, text=text) for text in PERSIAN_SIGNS.split(run.text) if text]
