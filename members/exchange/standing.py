"""The firms of a file that are there already: known by their numbers, the codes of an export, or a person's word."""

from collections.abc import Iterable
from typing import Any

from django.db.models import Q, QuerySet

from members.exchange.columns import LISTS
from members.exchange.rows import Row
from members.matching import match_key
from members.models import Firm, FirmReview

AT_A_TIME = 500
MOST_ZEROS = 4  # that a licence number begins with
SAME = "same"


def find_standing(rows: list[Row], said: dict[str, str]) -> list[dict[str, Any]]:
    """Gives each row its ``there``, and the pairs about which a person is to be asked.

    ``said``: by row whether it is the firm that it looks like; ``*`` says it of all others.
    """
    doubtful = []
    for start in range(0, len(rows), AT_A_TIME):
        some = rows[start : start + AT_A_TIME]
        there = by_number([row.identifier for row in some])
        named = by_code(some)
        for row in some:
            own = named.get(row.code) or named.get(row.page)
            row.is_named = is_own(row, own)
            row.there = own if row.is_named else there.get(row.identifier)
        for row, firm in look_alike([row for row in some if row.there is None]):
            answer = said.get(row.key) or said.get("*")
            if answer is None:
                facts = {"name": row.name, "there": str(firm), "number": identifier(firm)[1]}
                doubtful.append({"row": row.number, "key": row.key} | facts)
            elif answer != SAME:
                row.is_other = True
            else:
                row.there = firm
        for row in some:
            give_back_zeros(row)
    return doubtful


def full(firms: QuerySet[Firm]) -> QuerySet[Firm]:
    return firms.prefetch_related(*LISTS, "reviews")


def identifier(firm: Firm) -> tuple[str, str | None]:
    """As ``Row.identifier``."""
    if firm.legal_kind == Firm.LegalKind.COMPANY:
        return "national_id", firm.national_id
    return "licence_number", firm.licence_number


def is_own(row: Row, firm: Firm | None) -> bool:
    """Whether the row says by a code of an export that it is this firm; a code beside another number says nothing."""
    if firm is None:
        return False
    (name, number), (known_name, known) = row.identifier, identifier(firm)
    return number is None or (name == known_name and bare(number) == bare(known))


def by_code(rows: list[Row]) -> dict[str, Firm]:
    """In whatever state, by their tracking code and by the address of their page. At most four queries."""
    codes, pages = {row.code for row in rows if row.code}, {row.page for row in rows if row.page}
    if not codes | pages:
        return {}
    firms = list(full(Firm.objects.filter(Q(tracking_code__in=codes) | Q(slug__in=pages))))
    return {firm.slug: firm for firm in firms} | {firm.tracking_code: firm for firm in firms}


def by_number(identifiers: Iterable[tuple[str, str | None]]) -> dict[tuple[str, str | None], Firm]:
    """Of several applications of one firm the active one, else the newest. At most eight queries."""
    found: dict[tuple[str, str | None], Firm] = {}
    for name, kind in (("national_id", Firm.LegalKind.COMPANY), ("licence_number", Firm.LegalKind.GUILD)):
        numbers = [number for of, number in identifiers if of == name and number]
        firms = Firm.objects.filter(legal_kind=kind, **{f"{name}__in": numbers}).exclude(state=Firm.State.LEFT)
        for firm in full(firms.order_by("pk")) if numbers else []:
            key = identifier(firm)
            if is_undone(firm):
                continue
            if key not in found or found[key].state != Firm.State.ACTIVE:
                found[key] = firm
    return found


def bare(number: str | None) -> str:
    """A number as a spreadsheet leaves it: without its first zeros."""
    return (number or "").lstrip("0")


def give_back_zeros(row: Row) -> None:
    """Where the row says what is there but for its first zeros, it says what is there."""
    for name, value in row.values.items() if row.there else ():
        known = getattr(row.there, name)
        if isinstance(known, str) and known.startswith("0") and value == bare(known):
            row.values[name] = known


def look_alike(rows: list[Row]) -> list[tuple[Row, Firm]]:
    """Pairs of a row and the firm that it looks like, by licence without its first zeros or by name. One query."""
    if not rows:
        return []
    licences = {bare(row.values.get("licence_number")) for row in rows} - {""}
    padded = {"0" * zeros + licence for licence in licences for zeros in range(MOST_ZEROS + 1)}
    names = {match_key(row.name) for row in rows} - {""}
    found = Firm.objects.exclude(state=Firm.State.LEFT).filter(Q(match_key__in=names) | Q(licence_number__in=padded))
    firms = [firm for firm in full(found.order_by("-pk")) if not is_undone(firm)]
    by_licence = {bare(firm.licence_number): firm for firm in firms if firm.licence_number}
    by_name = {firm.match_key: firm for firm in firms}
    pairs = [
        (row, by_licence.get(bare(row.values.get("licence_number"))) or by_name.get(match_key(row.name)))
        for row in rows
    ]
    return [(row, firm) for row, firm in pairs if firm is not None]


def differs(row: Row, name: str) -> bool:
    """Whether the row says something else than what is there."""
    if name in LISTS:
        said, known = ({item.pk for item in items} for items in (row.lists[name], getattr(row.there, name).all()))
        return not said <= known if row.page else said != known  # the public list names leaves without their branches
    return (getattr(row.firm, name) or "") != (getattr(row.there, name) or "")


def is_untouched(firm: Firm) -> bool:
    """Imported, and nobody has looked at it since."""
    acts = {review.act for review in firm.reviews.all()}
    return firm.state == Firm.State.APPLIED and acts == {FirmReview.Act.IMPORTED}


def is_undone(firm: Firm) -> bool:
    """Its import was undone, so a corrected file brings it anew. A reviewer's rejection always has reasons."""
    others = [review for review in firm.reviews.all() if review.act != FirmReview.Act.IMPORTED]
    is_imported = len(others) < len(firm.reviews.all())
    return firm.state == Firm.State.REJECTED and is_imported and len(others) == 1 and not others[0].reasons
