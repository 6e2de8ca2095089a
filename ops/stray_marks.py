"""Quotes, spaces and invisible marks that come along when a value is pasted into a platform's form."""

import re

DIRECTION_MARKS = re.compile("[\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]")  # copied along from a Persian page
QUOTED = re.compile(r"""(["']).*\1|[“”][^“”]*[“”]|‘[^‘’]*’|«[^«»]*»""")


def trimmed(value: str) -> str:
    return DIRECTION_MARKS.sub("", value).strip()


def is_quoted(value: str) -> bool:
    return QUOTED.fullmatch(trimmed(value)) is not None


def has_stray_marks(secret: str) -> bool:
    """Whether it differs from what a person would write down. A secret is never trimmed."""
    return is_quoted(secret) or secret != trimmed(secret)
