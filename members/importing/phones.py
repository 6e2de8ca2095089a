"""A row's phone numbers, of which a firm keeps one as its private contact phone."""

from collections.abc import Iterable
from typing import Any

from persian.contacts import read_mobile, read_phone
from spreadsheets.importing.contacts import usable_by
from spreadsheets.reading.cells import says_nothing, unmerged
from spreadsheets.reading.table import Table

is_phone = usable_by(read_phone)
is_mobile = usable_by(read_mobile)


def rank_contact_phone(cell: Any) -> int:
    """A mobile number comes before a landline, because invitations and codes are sent to it."""
    return 2 if is_mobile(cell) else int(is_phone(cell))


def list_phone_cells(table: Table) -> dict[int, list[Any]]:
    """Return each row's filled cells under the contact phone's headings, the best heading first."""
    single = [at for at, name in enumerate(table.names) if name == "contact_phone"]
    places = table.placement.joined.get("contact_phone", single)
    by_row = {number: [unmerged(cells[at]) for at in places if at < len(cells)] for number, cells in table.rows}
    return {number: [cell for cell in cells if not says_nothing(cell)] for number, cells in by_row.items()}


def has_mobile_first(rows: Iterable[list[Any]]) -> bool:
    """Whether any row's first phone is a mobile number.

    A mobile number after a landline does not count: preferring it must not turn a list of firms into one of producers.
    """
    first_phones = (next(filter(is_phone, cells), "") for cells in rows)
    return any(map(is_mobile, filter(None, first_phones)))
