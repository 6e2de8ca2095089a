"""The backup key that setup makes: digits in groups, to copy onto paper. Needs no settings."""

import re
import secrets
import string
import textwrap

from persian.text import plain

DIGITS = 24  # about 80 bits
GROUP = 4
SEPARATORS = re.compile(r"[\s\u200c\-\u2010-\u2015\u2212_]")


def make_key() -> str:
    return standard_key("".join(secrets.choice(string.digits) for _digit in range(DIGITS)))


def standard_key(typed: str) -> str:
    """Give such a key one spelling, whatever digits and separators were typed. Any other key stays as it is."""
    digits = SEPARATORS.sub("", plain(typed))
    is_ours = len(digits) == DIGITS and digits.isascii() and digits.isdecimal()
    return "-".join(textwrap.wrap(digits, GROUP)) if is_ours else typed


def is_same_key(typed: str, key: str) -> bool:
    return secrets.compare_digest(standard_key(typed).encode(errors="replace"), standard_key(key).encode())
