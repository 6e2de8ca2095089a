"""Many firms like those of the sample, with names of their own; their entries in the directory are copied as well.

What an entry holds is decided by ``publish_firms()``, once for each firm of the sample: a copy has another name.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice
from typing import Any

from members.domain.matching import match_key
from members.domain.surveys.aggregates import measured, moved
from members.models import DirectoryEntry, Firm, FirmReturn, FirmReview, ReturnRound
from members.services.counts import add_to_counts
from members.services.directory import LINKS, cells_of
from members.services.growth import grown_anew
from members.services.snapshots import publish_opening_snapshot
from ops.loading.growing.names import mixed
from ops.loading.growing.pouring import Book, next_key, pour, write_lines
from persian.codes import random_code
from persian.identifiers import is_entity_id
from persian.ordering import english_sort_key
from persian.text import search_key, sort_key

NAMED = ["id", "name", "name_en", "slug", "tracking_code", "national_id", "licence_number", "match_key", "sort_text"]
NAMED += ["match_key_en"]
ENTERED = ["firm_id", "name", "name_en", "slug", "name_key", "search_text", "sort_text", "search_order", "sort_text_en"]
OWN_SERIAL = 10_000_000  # national IDs of the sample begin with 99, which no register gives out; these are the copies'
LONGEST_NAME = 160
LONGEST_KEY = 330
LONGEST_ORDER = 300


@dataclass(frozen=True)
class Copy:
    """One new firm: its key, the firm of the sample that it is like, and its names."""

    pk: int
    like: Firm
    name: str
    name_en: str

    @property
    def slug(self) -> str:
        return f"sample-{self.pk}"


def grow_firms(amount: int) -> None:
    """Add ``amount`` firms in all the states that the sample has, with reviews, survey responses and entries in the
    directory.
    """
    firms = list(Firm.objects.filter(is_sample=True, slug__isnull=False).order_by("pk"))
    known = [firm for firm in firms if not firm.slug.startswith("sample-")]
    if amount <= 0 or not known:
        return
    copies = list(copied(amount, known))
    pour_firms(copies)
    pour_links(copies, known)
    pour_reviews(copies, known)
    pour_entries(copies, known)
    pour_returns(copies, known)


def copied(amount: int, known: list[Firm]) -> Iterator[Copy]:
    first = next_key(Firm)
    names = mixed([firm.name for firm in known])
    english = mixed([firm.name_en for firm in known if firm.name_en] or [""], seed=1404)
    pairs = zip(names, english, strict=False)
    for number, (name, name_en) in enumerate(islice(pairs, amount)):
        like = known[number % len(known)]
        yield Copy(first + number, like, name[:LONGEST_NAME], name_en[:LONGEST_NAME] if like.name_en else "")


def pour_firms(copies: list[Copy]) -> None:
    rest = [field.attname for field in Firm._meta.concrete_fields if field.attname not in NAMED]

    def rows() -> Iterator[tuple]:
        for one in copies:
            like = one.like
            named = one.name, one.name_en, one.slug, random_code(3), national_id(one), f"99{one.pk}"
            own = *named, match_key(one.name), sort_key(one.name)[:LONGEST_ORDER], match_key(one.name_en)
            yield one.pk, *own, *(getattr(like, name) for name in rest)

    pour(Firm, [*NAMED, *rest], rows())
    book = Book(Firm, None)
    codes = Firm.objects.filter(pk__gte=copies[0].pk).order_by("pk").values_list("tracking_code", "state", "applied_at")
    write_lines(
        book.line(code, "", state, at) for code, state, at in list(codes)
    )  # read first: no query can run during COPY


def national_id(one: Copy) -> str | None:
    if one.like.national_id is None:
        return None
    begun = f"99{OWN_SERIAL + one.pk}"
    return next(begun + digit for digit in "0123456789" if is_entity_id(begun + digit))


def pour_links(copies: list[Copy], known: list[Firm]) -> None:
    """Sections and capabilities."""
    for part, _keys, column in LINKS:
        through: Any = getattr(Firm, part).through
        there = grouped(through.objects.filter(firm__in=known).values_list("firm_id", column))
        pour(through, ["firm_id", column], ((one.pk, key) for one in copies for key in there.get(one.like.pk, ())))


def grouped(pairs: Any) -> dict[int, list]:
    found: dict[int, list] = {}
    for key, value in pairs:
        found.setdefault(key, []).append(value)
    return found


def pour_reviews(copies: list[Copy], known: list[Firm]) -> None:
    columns = [field.attname for field in FirmReview._meta.concrete_fields if field.attname not in ("id", "firm_id")]
    there = grouped((row.firm_id, row) for row in FirmReview.objects.filter(firm__in=known).order_by("pk"))
    rows = (
        (one.pk, *(getattr(review, name) for name in columns))
        for one in copies
        for review in there.get(one.like.pk, ())
    )
    pour(FirmReview, ["firm_id", *columns], rows)


def pour_entries(copies: list[Copy], known: list[Firm]) -> None:
    """The rows that the public reads, with the counts beside the filters."""
    entries = DirectoryEntry.objects.in_bulk([firm.pk for firm in known])
    listed = [one for one in copies if one.like.pk in entries]
    rest = [field.attname for field in DirectoryEntry._meta.concrete_fields if field.attname not in ENTERED]

    def rows() -> Iterator[tuple]:
        for one in listed:
            like = entries[one.like.pk]
            told = search_key(" ".join(filter(None, [like.name, like.name_en])))
            key = search_key(f"{one.name} {one.name_en}")[:LONGEST_KEY]
            texts = key, key + like.search_text[len(told) :], sort_key(one.name)[:LONGEST_ORDER]
            named = one.pk, one.name, one.name_en, one.slug
            orders = sort_key(key)[:LONGEST_ORDER], english_sort_key(one.name_en or one.name)[:LONGEST_ORDER]
            yield *named, *texts, *orders, *(getattr(like, name) for name in rest)

    pour(DirectoryEntry, [*ENTERED, *rest], rows())
    for part, keys, column in LINKS:
        through: Any = getattr(DirectoryEntry, part).through
        links = ((one.pk, key) for one in listed for key in getattr(entries[one.like.pk], keys))
        pour(through, ["directoryentry_id", column], links)
    changes: Counter[tuple] = Counter()
    for firm, number in Counter(one.like.pk for one in listed).items():
        changes.update(dict.fromkeys(cells_of(entries[firm]), number))
    add_to_counts(changes)


def pour_returns(copies: list[Copy], known: list[Firm]) -> None:
    """Copy survey responses and add them to the surveys' totals."""
    columns = [field.attname for field in FirmReturn._meta.concrete_fields if field.attname not in ("id", "firm_id")]
    there = grouped((row.firm_id, row) for row in FirmReturn.objects.filter(firm__in=known).order_by("pk"))
    rows = ((one.pk, *(getattr(row, name) for name in columns)) for one in copies for row in there.get(one.like.pk, ()))
    pour(FirmReturn, ["firm_id", *columns], rows)
    number = Counter(one.like.pk for one in copies)
    counted = set(FirmReturn.objects.counted().filter(firm__in=known).values_list("pk", flat=True))
    for own in ReturnRound.objects.select_related("year").order_by("year__year"):
        for row in (row for rows in there.values() for row in rows if row.year_id == own.year_id and row.pk in counted):
            own.sums = moved(own.sums, row.cell, measured(row), number[row.firm_id])
        own.growth = grown_anew(own)
        own.save(update_fields=["sums", "growth"])
        publish_opening_snapshot(own, day=own.closed_on or own.opened_on)
