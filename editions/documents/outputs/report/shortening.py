"""Shorten a user's text for a summary, without splitting a word."""

import re

ELLIPSIS = "…"
# A full stop before a number or a small letter, as in “no. 7”, ends no sentence.
SENTENCE_END = re.compile(r"[.!?؟][”»]?(?= [^a-z\d])")


def cut_at_word(text: str, length: int) -> str:
    """Return at most ``length`` characters on one line. Only a first word that is longer than that is split."""
    text = " ".join(text.split())
    if len(text) <= length:
        return text
    words = text[:length].rpartition(" ")[0]
    return (words or text[: length - 1]) + ELLIPSIS


def cut_at_sentence(text: str, length: int) -> str:
    """Like ``cut_at_word``, but end with a whole sentence if one fits."""
    text = " ".join(text.split())
    if len(text) <= length:
        return text
    ends = [match.end() for match in SENTENCE_END.finditer(text[:length]) if not _is_numbering(text, match.start())]
    return f"{text[: ends[-1]]} {ELLIPSIS}" if ends else cut_at_word(text, length)


def _is_numbering(text: str, stop: int) -> bool:
    """Whether the full stop follows an initial or the number of an item, as in “2. Build a website”."""
    word = text[:stop].rpartition(" ")[2]
    return len(word) == 1 or (len(word) == 2 and word.isdecimal())
