"""Finding rows of every kind: one question about entries, one about the rows behind them, two about firms.

All words must stand in a row; where nothing holds them all, most of them. Ranks: the whole name, its beginning, all
words in names, whole words before parts of longer ones, then the same of the texts; within a rank the newest first.
Firms are found by the directory, in its own order of the same kind.
"""

import re
from collections import defaultdict
from dataclasses import dataclass, field
from functools import reduce
from operator import and_, or_

from django.db import connection
from django.db.models import (
    Case,
    Count,
    ExpressionWrapper,
    F,
    Field,
    IntegerField,
    JSONField,
    Max,
    OuterRef,
    Q,
    Subquery,
    TextField,
    Value,
    When,
)
from django.db.models.functions import Cast

from core import modules
from council.models import ProgramYear
from members.views.directory.searching import Asked, Found
from persian.spellings import find_spellings
from persian.trigrams import looked_up, stands
from search.firms import RANKS, count_firms, firm_words, firms_with_some, search_firms
from search.indexing import digest_of
from search.models import Kind, PortalPage, SearchEntry
from search.numbers import find_numbered
from search.rows import keys_of, public_data
from search.sources import SOURCES
from search.words import NEWEST, list_spellings, loosened, without, without_question_words, words_of
from search.years import split_year

PER_KIND, PER_PAGE = 5, 20
MOST_PAGES = 200
WHOLE, BEGINS, NAMED, NAMED_IN_PARTS, TOLD, TOLD_IN_PARTS = range(6)
NUMBERED = -2  # what the query names by its number comes even before the pages of its year
YEAR_PAGE = "reports:year_detail"
MISSED = 10  # what each word that a row lacks adds to its rank


@dataclass
class Answer:
    """``rows`` by kind as (kind, data); ``counts`` by kind without firms; ``firms`` as the directory found them.

    ``ranks``: that of the best row by kind. ``is_partial``: nothing holds all the ``words``. ``key``: how a name would
    be that is just what was asked for. ``named``: a condition for entries that are found without the words.
    """

    words: list
    key: str
    is_partial: bool = False
    named: Q | None = None
    rows: dict = field(default_factory=dict)
    counts: dict = field(default_factory=dict)
    ranks: dict = field(default_factory=dict)
    firms: Found | None = None

    @property
    def is_empty(self):
        return not self.rows and not any(self.counts.values()) and self.firms.count == 0


def find(key, *, kind="", page=1, place=None, back=False):
    """What holds the words of the key: of each kind the first rows, or one page of the asked ``kind``.

    Of firms the page begins after ``place``, as in the directory. Four queries; three more where no row holds
    all, up to two where many firms do, and three where a year is named.
    """
    asked_for = words_of(key)
    words = without(without_question_words(asked_for), NEWEST)
    answer = read(Answer(words, " ".join(asked_for), named=find_numbered(words)), kind, page)
    add_pages_of_year(answer)
    asked_place = (place, back) if kind == Kind.FIRM else (None, False)
    asked = Asked(key=" ".join(firm_words(words)), place=asked_place[0], back=asked_place[1])
    answer.firms = search_firms(asked) if kind in ("", Kind.FIRM) else count_firms(asked)
    if answer.is_empty and len(words) > 1:
        answer = read(Answer([loosened(word) for word in words], answer.key, is_partial=True), kind, page)
        answer.firms = firms_with_some(firm_words(answer.words), least(answer.words))
    if answer.firms.entries:
        answer.ranks[Kind.FIRM] = rank_of_firm(answer, answer.firms.entries[0])
    return answer


def add_pages_of_year(answer):
    """The pages of a year are indexed once, for the current year. Those of the year that is named come first."""
    year, words = split_year(answer.words)
    if year is None or not ProgramYear.objects.in_turn().filter(year=year).exists():
        return
    named = None if words else Q(kind=Kind.PAGE, row__in=PortalPage.objects.filter(name=YEAR_PAGE).values("pk"))
    found = read(Answer(words, " ".join(words), named=named), Kind.PAGE, 1).rows.get(Kind.PAGE, [])
    if pages := [data | {"year": year} for data in found if data["year"]]:
        answer.rows[Kind.PAGE], answer.counts[Kind.PAGE], answer.ranks[Kind.PAGE] = pages, len(pages), WHOLE - 1


def rank_of_firm(answer, first):
    """The rank of the best firm among the rows of the other kinds."""
    if answer.is_partial:
        return MISSED * (len(firm_words(answer.words)) - first.held) + TOLD
    return RANKS[answer.firms.ranks[first.pk]]


def read(answer, kind, page):
    """Fill in the entries with the rows behind them, as far as these still hold the words. Two queries."""
    found = list(entries_of(answer, kind, page))
    rows = live_rows([pk for pk, *_rest in found], {name for _pk, name, *_rest in found}) if found else ()
    live = {pk: (data, digest) for pk, data, digest in rows}
    for pk, name, amount, rank in found:
        answer.counts.setdefault(name, amount)
        stored, digest = live[pk]
        data = public_data(name, stored)
        if data is not None and (digest_of(data, name) == digest or still_holds(name, data, answer)):
            answer.rows.setdefault(name, []).append(data)
            answer.ranks.setdefault(name, rank)
        else:
            answer.counts[name] -= 1
    return answer


def least(words):
    """How many of the words a row holds at least where none holds all."""
    return (len(words) + 1) // 2


def parts_in(words, column):
    """A condition for each word: the column holds it, in any spelling."""
    return [reduce(or_, (Q(stands(part, column)) for part in parts)) for parts in list_spellings(words)]


def whole_in(words, column):
    return reduce(and_, (Q(stands(f" {word} ", column)) for word in words))


def entries_of(answer, kind, page):
    """(key, kind, how many of the kind there are, rank) of the first entries of each kind, or of a page of one.

    All that match are looked at, and ordered here: the database takes twice as long for it.
    """
    rows = matching(answer)
    if kind == Kind.FIRM:  # of the others only the links are shown, with how many there are
        yield from rows.order_by().values("kind").values_list(Max("pk"), "kind", Count("pk"), Value(TOLD_IN_PARTS))
        return
    by_kind = defaultdict(list)
    as_it_comes = ExpressionWrapper(F("rank"), output_field=Field())  # for a number Django would make each row anew
    columns = ("kind", as_it_comes, Cast("day", TextField()), "row", "pk")
    for name, rank, day, row, pk in rows.order_by().values_list(*columns):
        by_kind[name].append((-rank, day or "", row, pk))
    start = (page - 1) * PER_PAGE
    for name, found in by_kind.items():
        part = slice(0, PER_KIND) if not kind else slice(start, start + PER_PAGE) if name == kind else slice(0, 1)
        found.sort(reverse=True)
        for rank, _day, _row, pk in found[part]:
            yield pk, name, len(found), -rank


def matching(answer):
    """The entries of the answer, with their ``rank``."""
    if answer.is_partial:
        return some_held(answer.words)
    if not answer.words:
        return searchable().filter(answer.named).annotate(rank=Value(NUMBERED))
    rows = all_held(answer.words)
    rank = rank_of(answer.words, answer.key)
    if answer.named:
        rows = searchable().filter(answer.named | Q(pk__in=rows.values("pk")))
        rank = Case(When(answer.named, then=NUMBERED), default=rank)
    return rows.annotate(rank=rank)


def searchable():
    """All entries but those of modules that are switched off. They stay in the index, so a switch acts at once."""
    rows = SearchEntry.objects.all()
    for module in modules.switched_off():
        rows = rows.exclude(kind__in=module.search_kinds)
        if module.urls:
            names = "|".join(re.escape(name).replace(r"\*", ".*") for name in module.urls)
            pages = PortalPage.objects.filter(name__regex=f"^({names})$")
            rows = rows.exclude(kind=Kind.PAGE, row__in=pages.values("pk"))
    return rows


def rank_of(words, key):
    """Of an entry that holds all the words. A text is read once more only where no name holds them."""
    number = IntegerField()
    in_names = reduce(and_, parts_in(words, "names"))
    told = Case(When(whole_in(words, "search_text"), then=TOLD), default=TOLD_IN_PARTS, output_field=number)
    named = Case(
        When(stands(f"| {key} |", "names"), then=WHOLE),
        When(stands(f"| {key} ", "names"), then=BEGINS),
        When(whole_in(words, "names"), then=NAMED),
        default=NAMED_IN_PARTS,
        output_field=number,
    )
    return Case(When(in_names, then=named), default=told)


def all_held(words):
    """Entries that hold all the words."""
    rows, unsure = looked_up(searchable(), words, "search_text", find_spellings(words))
    if connection.vendor == "postgresql":  # only ``contains`` uses its index
        for parts in list_spellings(words):
            rows = rows.filter(reduce(or_, (Q(search_text__contains=part) for part in parts)))
        return rows
    conditions = dict(zip(words, parts_in(words, "search_text"), strict=True))
    return rows.filter(*(conditions[word] for word in unsure))


def some_held(words):
    """Entries that hold most of the words: the more, the better; names before texts."""
    held = how_many(words, "search_text")
    in_names = reduce(or_, parts_in(words, "names"))
    rank = (len(words) - F("held")) * MISSED + Case(When(in_names, then=NAMED), default=TOLD)
    return searchable().annotate(held=held).filter(held__gte=least(words)).annotate(rank=rank)


def how_many(words, column):
    """How many of the words a text holds."""
    return sum(
        (Case(When(held, then=1), default=0, output_field=IntegerField()) for held in parts_in(words, column)), Value(0)
    )


def live_rows(keys, kinds):
    """(key, the row behind the entry as the public may read it now, or None, what the entry was made of). One query."""
    rows = SearchEntry.objects.filter(pk__in=keys).annotate(live=row_behind(sorted(set(kinds))))
    return rows.values_list("pk", "live", "digest")


def row_behind(kinds):
    """The same as an expression for entries of these kinds; NULL when it may not be read."""
    return Case(
        *(
            When(
                kind=kind,
                then=Subquery(SOURCES[kind]().filter(pk=OuterRef("row")).values("data"), output_field=JSONField()),
            )
            for kind in sorted(kinds)
        ),
        output_field=JSONField(),
    )


def still_holds(kind, data, answer):
    """Whether the words of a row that has changed hold what was looked for: the entry may be a minute old."""
    _names, everything = keys_of(kind, data)
    held = sum(any(part in everything for part in parts) for parts in list_spellings(answer.words))
    return held >= (least(answer.words) if answer.is_partial else len(answer.words))
