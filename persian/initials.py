"""The letters of a monogram."""

import re

from persian.pairs import PERSIAN

# So many names contain these words that their initials would tell no firms apart.
GENERIC_WORDS = {"the", "and", "of", "شرکت", "مؤسسه", "موسسه", "گروه", "تعاونی", "کارگاه", "فروشگاه"}
WORD = re.compile(r"[^\W_][\w'’\u200c]*")


def initials(name: str) -> str:
    """Two initials, or one letter of a Persian name, where two would join into a word."""
    words = WORD.findall(name)
    words = [word for word in words if word.lower() not in GENERIC_WORDS] or words or [name]
    first: str = words[0]
    second = words[1][0] if len(words) > 1 else next(filter(str.isupper, first[1:]), first[1:2])
    return (first[:1] if PERSIAN.search(first + second) else first[:1] + second).upper()
