"""The parts of a firm's card: monogram, size and capability tags."""

import re
import zlib
from itertools import accumulate

from django.utils.translation import gettext_lazy as _

from members.models import Firm
from persian.pairs import PERSIAN

TAG_CHARACTERS = 36
TINTS = ("brand", "green", "grey")
HEADCOUNTS = {
    Firm.Size.MICRO: _("Under 10 people"),
    Firm.Size.SMALL: _("10 to 49 people"),
    Firm.Size.MEDIUM: _("50 to 150 people"),
    Firm.Size.LARGE: _("Over 150 people"),
}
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


def monogram(name: str, slug: str) -> dict[str, str]:
    """What replaces a missing logo. The tint is the same in both languages and survives a change of name."""
    return {"letters": initials(name), "tint": TINTS[zlib.crc32(slug.encode()) % len(TINTS)]}


def fitting_tags(names: list[str]) -> list[str]:
    """The first names that fit on one line of a card, and at least one."""
    fitting = sum(length <= TAG_CHARACTERS for length in accumulate(map(len, names)))
    return names[: max(fitting, 1)]
