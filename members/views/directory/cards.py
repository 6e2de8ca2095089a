"""The parts of a firm's card: monogram, size and capability tags."""

import zlib
from itertools import accumulate

from django.utils.translation import gettext_lazy as _

from members.models import Firm
from persian.initials import initials

TAG_CHARACTERS = 36
TINTS = ("brand", "green", "grey")
HEADCOUNTS = {
    Firm.Size.MICRO: _("Under 10 people"),
    Firm.Size.SMALL: _("10 to 49 people"),
    Firm.Size.MEDIUM: _("50 to 150 people"),
    Firm.Size.LARGE: _("Over 150 people"),
}


def monogram(name: str, slug: str) -> dict[str, str]:
    """What replaces a missing logo. The tint is the same in both languages and survives a change of name."""
    return {"letters": initials(name), "tint": TINTS[zlib.crc32(slug.encode()) % len(TINTS)]}


def fitting_tags(names: list[str]) -> list[str]:
    """The first names that fit on one line of a card, and at least one."""
    fitting = sum(length <= TAG_CHARACTERS for length in accumulate(map(len, names)))
    return names[: max(fitting, 1)]
