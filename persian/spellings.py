"""Other ways to write a search term: a compound joined or apart, another seat of its hamza, a year in either calendar.

Terms and texts are search keys. Only queries are expanded, so stored keys never depend on these rules. A space at
either end of a spelling stands for the edge of a word.
"""

import re
from collections.abc import Iterator, Sequence

from django.db.models import F, Q, TextField, Value
from django.db.models.functions import Concat, StrIndex
from django.db.models.lookups import GreaterThan

from persian.text import search_key

Spellings = dict[str, tuple[str, ...]]
GREGORIAN_OFFSET = 621  # 1402 is 2023/24
SPANNING_YEAR = re.compile(r"(20\d\d)[/–-](?:20)?(\d\d)")
PERSIAN_WORD = re.compile("[ء-ی]{1,20}")
SHORTEST_PART = 2
DISTINCT_PART = 4  # a shorter last part must end its word, or «درمان» would find «در مانده»
MOST_WORDS = 8
# A search key keeps only the letter that carries a hamza. These are the stems in which that letter varies.
HAMZA_STEMS = [
    [search_key(stem) for stem in stems.split()]
    for stems in ("مسئله مسأله", "مسئول مسؤول مسؤل", "هیئت هیأت", "جرئت جرأت", "سؤال سئوال", "نشئت نشأت", "مرئوس مرؤوس")
]


def find_spellings(words: Sequence[str]) -> Spellings:
    """Each word of a query with its other spellings."""
    return {
        word: (*spell_word(word), *join_short_word(before, word))
        for before, word in zip(["", *words], words, strict=False)
    }


def spell_phrase(phrase: str) -> tuple[str, ...]:
    """The phrase with one word spelt otherwise, or with two words joined."""
    words = phrase.split()
    found = []
    for place, word in enumerate(words if len(words) <= MOST_WORDS else ()):
        before = " ".join(words[:place])
        after = " ".join(words[place + 1 :])
        for other in spell_word(word):
            start = f"{before} {other.lstrip()}" if before else other
            found.append(f"{start.rstrip()} {after}" if after else start)
        if before and PERSIAN_WORD.fullmatch(words[place - 1] + word):
            found.append(f"{before}{word} {after}".strip())
    return tuple(found)


def spell_word(word: str) -> Iterator[str]:
    if PERSIAN_WORD.fullmatch(word):
        yield from reseat_hamza(word)
        yield from split_compound(word)
    elif (years := SPANNING_YEAR.fullmatch(word)) and (int(years[1]) + 1) % 100 == int(years[2]):
        yield f" {int(years[1]) - GREGORIAN_OFFSET}"


def reseat_hamza(word: str) -> Iterator[str]:
    for stems in HAMZA_STEMS:
        if typed := next((stem for stem in stems if word.startswith(stem)), None):
            yield from (f" {stem}{word.removeprefix(typed)}" for stem in stems if stem != typed)
    if word.endswith("اء") and len(word) > 3:  # «اعضاء» is also «اعضا» and «اعضای»
        yield f" {word[:-1]}"


def split_compound(word: str) -> Iterator[str]:
    """«نرمافزار» as «نرم افزار», which is also the key of «نرم‌افزار»; «کسبوکار» as «کسب و کار»."""
    for place in range(len(word) - SHORTEST_PART + 1):
        first, last = word[:place], word[place:]
        end = "" if len(last) >= DISTINCT_PART else " "
        if len(first) >= SHORTEST_PART:
            yield f" {first} {last}{end}"
        if last.startswith("و") and len(last) > 3 and len(first) != 1:
            yield f" {first} و {last[1:]}{end}".replace("  ", " ")


def join_short_word(before: str, word: str) -> Iterator[str]:
    """Longer words are found inside a compound anyway; «ای» of «حرفه‌ای» only where a word begins."""
    if before and len(word) <= SHORTEST_PART and PERSIAN_WORD.fullmatch(before + word):
        yield before + word


def has_spelling(spellings: Sequence[str], column: str) -> Q:
    """A condition that the column has one of them, to be joined with ``|``. Its ``contains`` can use an index."""
    padded = Concat(Value(" "), F(column), Value(" "), output_field=TextField())
    condition = Q()
    for spelling in spellings:
        is_inside = Q(**{f"{column}__contains": spelling.strip()})
        condition |= is_inside & Q(GreaterThan(StrIndex(padded, Value(spelling)), 0))
    return condition
