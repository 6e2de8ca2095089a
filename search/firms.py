"""Search the firm directory, which has its own index rows."""

from functools import reduce
from operator import or_

from django.db.models import Case, Count, IntegerField, Value, When, Window
from django.utils.translation import gettext_noop

from members.models import DirectoryEntry
from members.views.directory.searching import (
    CAP,
    NAME_BEGINS,
    NAME_HOLDS,
    PER_PAGE,
    TEXT_HOLDS,
    Asked,
    Found,
    holding,
    page_of_ranked,
    rank_of,
    search_many,
    word_in,
)
from persian.spellings import find_spellings
from search.words import loosened, without

RANKS = {NAME_BEGINS: 1, NAME_HOLDS: 2, TEXT_HOLDS: 4}  # among those of the other kinds
OWN = gettext_noop("firm company")  # these words match every firm


def firm_words(words: list[str]) -> list[str]:
    """The query's words without generic ones."""
    return [loosened(word) for word in without(words, OWN)]


def search_firms(asked: Asked) -> Found:
    """As the directory, without the counts behind its filters, which cost more than the rest. Up to four queries."""
    rows = list(holding(asked.words, "search_text").order_by().values_list("name_key", asked.order, "pk")[: CAP + 1])
    if len(rows) > CAP:
        return search_many(asked)
    return page_of_ranked(sorted((rank_of(name, asked), order, pk) for name, order, pk in rows), asked, None)


def count_firms(asked: Asked) -> Found:
    """How many there are, for a page that shows none of them; None beyond a thousand. One query."""
    count = holding(asked.words, "search_text").order_by().values("pk")[: CAP + 1].count()
    return Found([], None if count > CAP else count, None)


def firms_with_some(words: list[str], least: int) -> Found:
    """The first firms that hold most of the words, each with how many (``held``). One query."""
    told = [word_in(word, "search_text", others) for word, others in find_spellings(words).items()]
    held = sum((Case(When(one, then=1), default=0, output_field=IntegerField()) for one in told), Value(0))
    rows = DirectoryEntry.objects.filter(reduce(or_, told)).annotate(held=held).filter(held__gte=min(least, len(words)))
    rows = rows.annotate(how_many=Window(Count("pk"))).order_by("-held", Asked(key=" ".join(words)).order, "pk")
    entries = list(rows[:PER_PAGE])
    return Found(entries, entries[0].how_many if entries else 0, None)
