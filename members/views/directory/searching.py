"""Finding listed firms: what is asked for, which rows answer it, and how many stand behind each filter.

Nothing here reads a firm: only what ``services.directory`` wrote of its consents. Without words the counts are kept
rows, and a page is a walk along an index from where the last one ended. With words up to 1,000 rows that hold them are
looked at, so that counts and ranks are exact; beyond that only the rows of the page are.
"""

import json
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from operator import itemgetter

from django.db.models import Q, TextField
from django.db.models.functions import Cast
from django.utils.translation import get_language

from members.models import DirectoryCell, DirectoryEntry
from members.services.counts import EVERYTHING
from persian.cities import canonical_city
from persian.spellings import find_spellings, has_spelling
from persian.text import sort_key
from persian.trigrams import looked_up, stands

CAP = 1000
PER_PAGE = 21
SHORT = 3  # a word of fewer letters counts where words begin: no index knows less than three, and it is everywhere
FILTERS = ("section", "capability", "city", "size")
COLUMNS = {"section": "sections", "capability": "capabilities", "city": "city__in", "size": "size"}
CITY_TOTALS = Q(section=0, capability=0, size="")
KEYS = ("pk", "name_key", "sections_text", "capabilities_text", "city", "size")
PLACES = dict(zip(FILTERS, range(3, len(KEYS) + 1), strict=True))  # in a row of the sort key and these
LISTS = {"section", "capability"}  # of which a firm has several
AS_TEXT = {  # read as JSON only where the rows are counted
    "sections_text": Cast("section_keys", TextField()),
    "capabilities_text": Cast("capability_keys", TextField()),
}
LONGEST_ORDER = 300  # of ``search_order``
NAME_BEGINS, NAME_HOLDS, TEXT_HOLDS = range(3)


@dataclass(frozen=True)
class Asked:
    """One question: words as ``search_key()`` makes them, a value for each filter (0 or "": any), and the page.

    ``place`` is (rank, sort key, firm) of the row from where to go on, ``back`` whether towards the beginning.
    """

    key: str = ""
    section: int = 0
    capability: int = 0
    city: str = ""
    size: str = ""
    place: tuple | None = None
    back: bool = False

    @cached_property
    def words(self):
        return tuple(dict.fromkeys(self.key.split()))

    @cached_property
    def parts(self):
        """For each word, the spellings of which a text between spaces holds one."""
        return [spellings_of(word, others) for word, others in find_spellings(self.words).items()]

    @property
    def order(self):
        """The column by which the rows of one rank are walked."""
        if get_language() == "en":
            return "sort_text_en"
        return "search_order" if self.key else "sort_text"

    @cached_property
    def chosen(self):
        return {name: getattr(self, name) for name in FILTERS}


@dataclass
class Found:
    """One page of the answer. ``count`` is None where it is not known; ``counts`` is None beyond 1,000 rows."""

    entries: list
    count: int | None
    counts: dict | None
    total: int | None = None
    is_capped: bool = False
    previous: tuple | None = None
    following: tuple | None = None
    ranks: dict = field(default_factory=dict)


def search(asked):
    """The page that is asked for. Two queries, however many firms there are; up to four beyond 1,000 found ones.

    A city may take one more: entries and counts store it as each firm typed it.
    """
    return search_words(asked) if asked.words else browse(asked)


# Without words ---------------------------------------------------------------
def browse(asked):
    """A walk along the order of names, with the kept counts."""
    rows = read_cells(asked, [asked.city])
    cities = spellings_among((city for _section, _capability, city, _size, count in rows if count), asked.city)
    if len(cities) > 1:
        rows = read_cells(asked, cities)
    counts, count, total = kept_counts(asked, rows)
    walk = walked(DirectoryEntry.objects.filter(**under(asked, cities)), asked)
    return paged(list(walk or ()), asked, Found([], count, counts, total))


def spellings_among(cities: Iterable[str], city: str) -> list[str]:
    """The city's usual name, and its other spellings among the cities."""
    usual = canonical_city(city)
    return sorted({usual, *(typed for typed in cities if canonical_city(typed) == usual)})


def listed_spellings(city: str) -> list[str]:
    """The ways in which listed firms typed the city. One query."""
    return spellings_among(DirectoryCell.objects.filter(CITY_TOTALS, count__gt=0).values_list("city", flat=True), city)


def read_cells(asked: Asked, cities: list[str]) -> list[tuple]:
    """The cells of each filter under the other filters, and each city's total. One query."""
    chosen = {name: Q(**{name: value}) for name, value in asked.chosen.items()} | {"city": Q(city__in=cities)}
    wanted = CITY_TOTALS
    for name in FILTERS:
        wanted |= Q(*(condition for other, condition in chosen.items() if other != name))
    return list(DirectoryCell.objects.filter(wanted).values_list(*FILTERS, "count"))


def kept_counts(asked, rows):
    """Firms behind each value of each filter under the other filters, behind all of them, and in all."""
    chosen, cells = asked.chosen, Counter()
    for section, capability, city, size, count in rows:
        cells[section, capability, canonical_city(city), size] += count
    counts = {name: Counter() for name in FILTERS}
    here = tuple(chosen.values())
    for cell, count in cells.items():
        for place, name in enumerate(FILTERS):
            if cell[place] and cell[:place] + cell[place + 1 :] == here[:place] + here[place + 1 :]:
                counts[name][cell[place]] = count
    return counts, cells.get(here, 0), cells.get(EVERYTHING, 0)


def under(asked, cities=None):
    """The chosen filters as conditions on entries. One query for a city whose spellings are not given."""
    chosen = asked.chosen | {"city": asked.city and (cities or listed_spellings(asked.city))}
    return {COLUMNS[name]: value for name, value in chosen.items() if value}


def walked(entries, asked, rank=0):
    """Of one rank the next rows from the asked place, and one more, which says whether there is another page.

    None where the whole rank lies behind that place.
    """
    column, sign = asked.order, "-" if asked.back else ""
    if asked.place:
        passed, text, pk = asked.place
        beyond = "lt" if asked.back else "gt"
        if rank == passed:
            further = Q(**{f"{column}__{beyond}": text}) | Q(**{column: text, f"pk__{beyond}": pk})
            entries = entries.filter(further, **{f"{column}__{beyond}e": text})
        elif (rank < passed) != asked.back:
            return None
    return entries.order_by(f"{sign}{column}", f"{sign}pk")[: PER_PAGE + 1]


def paged(rows, asked, found):
    """Put the rows into ``found`` in reading order, with the places from where to go on."""
    more, rows = len(rows) > PER_PAGE, rows[:PER_PAGE]
    found.entries = rows[::-1] if asked.back else rows
    before, after = (more, True) if asked.back else (asked.place is not None, more)
    if found.entries:
        ends = [
            (found.ranks.get(row.pk, 0), getattr(row, asked.order), row.pk)
            for row in (found.entries[0], found.entries[-1])
        ]
        found.previous = ends[0] if before else None
        found.following = ends[1] if after else None
    return found


# With words ------------------------------------------------------------------
def search_words(asked):
    """Rows that hold all the words: in the name's beginning, in the name, in the rest, and so ranked."""
    matches = holding(asked.words, "search_text").order_by().annotate(**AS_TEXT)
    candidates = list(matches.values_list(asked.order, *KEYS)[: CAP + 1])
    if len(candidates) > CAP:
        return search_many(asked)
    candidates = [(*keys, canonical_city(city), size) for *keys, city, size in candidates]
    counts = {name: counted(fitting(candidates, asked.chosen | {name: None}), name) for name in FILTERS}
    rows = fitting(candidates, asked.chosen)
    ranked = sorted((rank_of(name_key, asked), order, pk) for order, pk, name_key, *_filtered in rows)
    return page_of_ranked(ranked, asked, counts)


def fitting(rows, chosen):
    """Those that stand under all chosen filters."""
    for name, value in chosen.items():
        place = PLACES[name]
        if value and name in LISTS:
            rows = [row for row in rows if value in keys_in(row[place])]
        elif value:
            rows = [row for row in rows if row[place] == value]
    return rows


def counted(rows, name):
    """How many stand behind each value of a filter; each list of keys is taken apart once."""
    counts = Counter()
    for held, count in Counter(map(itemgetter(PLACES[name]), rows)).items():
        for value in filter(None, keys_in(held) if name in LISTS else [held]):
            counts[value] += count
    return counts


def page_of_ranked(ranked, asked, counts):
    """The page out of the ranked keys, which are all known. One query for its rows."""
    if asked.back:
        left = [key for key in reversed(ranked) if key < asked.place]
    else:
        left = [key for key in ranked if asked.place is None or key > asked.place]
    keys = left[: PER_PAGE + 1]
    rows = DirectoryEntry.objects.defer("search_text").order_by().in_bulk([pk for _rank, _text, pk in keys])
    found = Found([], len(ranked), counts, ranks={pk: rank for rank, _text, pk in keys})
    return paged([rows[pk] for _rank, _text, pk in keys if pk in rows], asked, found)


@lru_cache(maxsize=4096)
def keys_in(text):
    """Thousands of firms share a few hundred such lists."""
    return tuple(json.loads(text))


def rank_of(name_key, asked):
    if name_key.startswith(asked.key):
        return NAME_BEGINS
    name = f" {name_key} "
    for spellings in asked.parts:
        if not any(part in name for part in spellings):
            return TEXT_HOLDS
    return NAME_HOLDS


def is_short(word):
    """Signs are no letters: they are looked for anywhere."""
    return len(word) < SHORT and word.isalnum()


def spellings_of(word, others):
    return (f" {word}" if is_short(word) else word, *others)


def holding(words, column):
    """Entries whose text holds all the words; each letter of them means itself."""
    spellings = find_spellings(words)
    entries, unsure = looked_up(DirectoryEntry.objects.all(), words, column, spellings)
    for word in unsure:
        if not is_short(word) and not spellings[word]:
            entries = entries.filter(stands(word, column))  # says the same sooner, and PostgreSQL takes its index
        entries = entries.filter(word_in(word, column, spellings[word]))
    return entries


def word_in(word, column, others):
    otherwise = has_spelling(others, column)
    if not is_short(word):
        return Q(**{f"{column}__contains": word}) | otherwise
    return Q(**{f"{column}__startswith": word}) | Q(**{f"{column}__contains": f" {word}"}) | otherwise


def search_many(asked):
    """The page out of more than 1,000 rows: of each rank the next rows, from where the last page ended.

    Each rank is walked along its order and stops when the page is full; names that begin so are a stretch of it. One
    query for each rank that the page reaches, which is the first one mostly.
    """
    start = sort_key(asked.key)[:LONGEST_ORDER]
    begins = Q(name_key__startswith=asked.key)
    named, told = Q(), Q()
    for word, others in find_spellings(asked.words).items():
        named &= word_in(word, "name_key", others)
        told &= word_in(word, "search_text", others)
    ranks = {
        NAME_BEGINS: begins & Q(search_order__gte=start, search_order__lt=f"{start}:"),  # the sign after «9»
        NAME_HOLDS: named & ~begins,
        TEXT_HOLDS: told & ~named & ~begins,
    }
    rows, ranked, chosen = [], {}, under(asked)
    for rank in sorted(ranks, reverse=asked.back):
        if len(rows) > PER_PAGE:
            break
        walk = walked(DirectoryEntry.objects.filter(ranks[rank], **chosen).defer("search_text"), asked, rank)
        if walk is not None:
            found = list(walk[: PER_PAGE + 1 - len(rows)])
            rows += found
            ranked |= {row.pk: rank for row in found}
    return paged(rows, asked, Found([], None, None, is_capped=True, ranks=ranked))
