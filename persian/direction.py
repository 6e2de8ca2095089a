"""Left-to-right runs in Persian text: references, codes, phone numbers and addresses.

The bidi algorithm displays ``1403/02-04`` as ``04-1403/02``. HTML prevents that with ``<bdi dir="ltr">``. Plain text
needs two invisible control characters: use them for display only, never in form values or comparisons.
"""

import re

from django.utils.translation import get_language

from persian.digits import localised

BEGIN, END = "\u2066", "\u2069"
# Never reordered: digits, even with «/» between them, and text that starts with a Latin letter and does not end in
# punctuation.
_STEADY = re.compile(r"(?:\d+(?:[/.:]\d+)*)?|[A-Za-z](?:.*[A-Za-z0-9])?")
_LATIN = re.compile("[A-Za-z]")
_PERSIAN = re.compile("[\u0621-\u064a\u0671-\u06d3]")  # letters: such a text is read from right to left
_MOBILE = re.compile(r"\+98(\d{10})", re.ASCII)


def left_to_right(text: object, language: str | None = None) -> str:
    """Protect a code or address from reordering in Persian text; '' for None."""
    shown = "" if text is None else str(text)
    if (language or get_language()) != "fa" or _STEADY.fullmatch(shown) or _PERSIAN.search(shown):
        return shown
    return f"{BEGIN}{shown}{END}"


def isolate(text: object) -> str:
    """Keep a name in the other script from reordering the sentence around it."""
    other_script = _LATIN if get_language() == "fa" else _PERSIAN
    return f"\u2068{text}{END}" if other_script.search(str(text)) else str(text)


def join_path(*parts: object) -> str:
    """Join titles with “›”. Unisolated, a title that ends in a Latin word would draw the next one's number to it."""
    return " › ".join(map(isolate, parts))


def reference(number: object, language: str | None = None) -> str:
    """Format a reference number such as «۱۴۰۳/۰۲-۰۴» with localised digits.

    A code with Latin letters keeps its Latin digits, because people type what they see.
    """
    text = str(number or "")
    return left_to_right(text if _LATIN.search(text) else localised(text, language), language)


def national(value: object) -> str:
    """A mobile number as it is dialled, for messages, where Persian text would move a plus sign to its end."""
    found = _MOBILE.fullmatch(str(value))
    return f"0{found[1]}" if found else str(value)


def contact(value: object, language: str | None = None) -> str:
    """A telephone or an e-mail address as people read it: ``+989161234567`` is «۰۹۱۶۱۲۳۴۵۶۷»."""
    text = "" if value is None else str(value)
    if text.endswith("@removed.invalid"):  # a placeholder
        return "–"
    if "@" in text:
        return left_to_right(text, language)
    return reference(_MOBILE.sub(r"0\1", text), language)
