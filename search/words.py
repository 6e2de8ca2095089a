"""Tokenise queries and texts, ignoring surrounding punctuation and plurals.

``persian.text.search_key()`` normalises letters, digits and half-spaces.
"""

import re
from collections.abc import Sequence
from functools import cache

from django.utils.translation import gettext, gettext_noop, override

from members.views.directory.searching import spellings_of
from persian.spellings import find_spellings
from persian.text import search_key

SIGNS = "،؛؟.,:;!?()[]«»\"'…"
PLURALS = ("ها", "های", "هایی")  # parted from their word by what was a half-space
JOINED = re.compile("(?<=..)(?:ها|های|هایی)$")
ENGLISH = re.compile("(?<=[a-z]{3}[a-rt-z])s$")
LOOSE = re.compile("(?<=.{4})ی$")  # «نرم‌افزاری» is about «نرم‌افزار»

NEWEST = gettext_noop("latest last newest recent")  # results are in this order anyway
# The languages' own words, not translations of each other. “It” is missing on purpose: it is also IT.
QUESTION_WORDS = (
    "how much many what which who whom where when why is are was were be been has have had do does did can could will "
    "i we there the a an of in on at to for so far please "
    "چند چندتا چقدر چه چی چیست کیست کدام کدامند کجا کجاست کی چرا چگونه چطور آیا است هست هستند بود بوده شد شده شدند اند "
    "دارد دارند داریم کرد کرده کنم کنیم شوم شود می توان توانم را از در به برای تا که تاکنون لطفا"
)


def bare(key: str) -> list[str]:
    """Split a key into words and strip punctuation, unless a word has nothing else."""
    return [word.strip(SIGNS) or word for word in key.split()]


def words_of(key: str) -> list[str]:
    """The distinct search terms, in order."""
    words = bare(key)
    words = [word for word in words if word not in PLURALS] or words
    return list(dict.fromkeys(ENGLISH.sub("", JOINED.sub("", word)) for word in words))


def loosened(word: str) -> str:
    """Strip a word's adjectival suffix, as a fallback when exact terms find nothing."""
    return LOOSE.sub("", word)


@cache
def said(words: str) -> frozenset[str]:
    """These words in both languages, as they are looked for. ``words``: marked by ``gettext_noop()``."""
    found: set[str] = set()
    for language in ("fa", "en"):
        with override(language):
            found |= set(words_of(search_key(gettext(words))))
    return frozenset(found)


def without(words: list[str], unsaid: str) -> list[str]:
    """Remove stop words, unless no word would remain."""
    return [word for word in words if word not in said(unsaid)] or words


def without_question_words(words: list[str]) -> list[str]:
    """“How much money was spent” is about money and spending. All the words, if nothing would be left."""
    ignored = words_of(search_key(QUESTION_WORDS))
    return [word for word in words if word not in ignored] or words


def name_key(text: str) -> str:
    """Normalise a title or name for comparison with queries."""
    return " ".join(words_of(search_key(text)))


def list_spellings(words: Sequence[str]) -> list[tuple[str, ...]]:
    """For each word, what a text between spaces may hold of it; a short one only where words begin."""
    return [spellings_of(word, others) for word, others in find_spellings(words).items()]
