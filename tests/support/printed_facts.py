"""What a stored document must go on printing, whatever its layout and labels: numbers, status words and its texts."""

import re
from collections import Counter
from collections.abc import Iterator
from typing import Any

from django.utils import translation

from editions.domain.labels import LABELS

NUMBER = re.compile(r"\d+(?:[.,٫٬/]\d+)*")
INVISIBLE = re.compile("[\\s\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]")
SHORTEST_TEXT = 12  # a shorter string of a document may be a key, or occur in a label by chance


def strings_in(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict):
        yield from strings_in([value[key] for key in sorted(value)])
    elif isinstance(value, list):
        for part in value:
            yield from strings_in(part)


def status_words(language: str) -> set[str]:
    with translation.override(language):
        return {str(word) for kind in ("status", "final status", "headline") for word in LABELS[kind].values()}


def printed_facts(output: Any, document: Any, language: str) -> dict[str, Any]:
    """The numbers and status words in their order, and which of the document's own texts are there."""
    text = " ".join(strings_in(output))
    longest_first = sorted(status_words(language), key=len, reverse=True)
    letters = INVISIBLE.sub("", text)
    own_texts = {one for one in strings_in(document) if len(one) >= SHORTEST_TEXT}
    return {
        "numbers": NUMBER.findall(text),
        "statuses": re.findall("|".join(map(re.escape, longest_first)), text),
        "texts": {one for one in own_texts if INVISIBLE.sub("", one) in letters},
    }


def printed_digits(pages: list[str]) -> Counter[str]:
    """For a PDF, whose text comes out in the order of drawing."""
    return Counter(re.findall(r"\d", "".join(pages)))
