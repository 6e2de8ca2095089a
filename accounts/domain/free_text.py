"""Finding a person's names and addresses in text that somebody typed."""

import re
from collections.abc import Collection

from persian.contacts import mobile_of
from persian.digits import to_latin, to_persian

REMOVED = "[…]"
EMAIL = r"[\w.+'-]+@[\w-]+(?:\.[\w-]+)+"
MOBILE = r"(?<![\d+])(?:(?:\+|[0۰]{2})[9۹][8۸][ -]?|[0۰])?[9۹](?:[ -]?\d){9}(?!\d)"
ADDRESS = re.compile(f"{EMAIL}|{MOBILE}")


def canonical(text: str) -> str:
    return text.lower() if "@" in text else mobile_of(to_latin(text))


def holds_address(text: str, addresses: Collection[str]) -> bool:
    return any(canonical(found) in addresses for found in ADDRESS.findall(text))


def scrub(text: str, details: Collection[str]) -> str:
    """Replace these names and numbers where they are whole words, and these addresses in any spelling."""
    text = ADDRESS.sub(lambda found: REMOVED if canonical(found[0]) in details else found[0], text)
    words = {
        spelling for detail in details if detail and "@" not in detail for spelling in (detail, to_persian(detail))
    }
    for word in sorted(words, key=len, reverse=True):
        text = re.sub(rf"(?<![\w\u200c]){re.escape(word)}(?![\w\u200c])", REMOVED, text, flags=re.IGNORECASE)
    return text
