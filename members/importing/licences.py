"""Restore leading zeros that a spreadsheet dropped from new firms' licence numbers."""

from typing import Any

from django.db.models import Count, Max, Q
from django.db.models.functions import Length

from members.importing.rows import Row
from members.models import Firm

MORE_DIGITS = 3  # extra lengths offered when the true one is unknown


def pad_licences(rows: list[Row], digits: int) -> None:
    """Pad licence numbers with zeros to the length that the user gave."""
    for row in rows:
        licence = row.values.get("licence_number", "")
        if licence.isdecimal():
            row.values["licence_number"] = licence.zfill(digits)


def lost_zeros(rows: list[Row]) -> dict[str, Any] | None:
    """Data for the question about lost zeros: how many numbers look short, and fixes for the first. One query.

    A number is short if a longer one starts with zero or, when no licence is known, if its cell was numeric.
    """
    guilds = [row for row in rows if row.legal_kind == Firm.LegalKind.GUILD]
    numbered = [row for row in guilds if row.values.get("licence_number", "").isdecimal()]
    if not numbered:
        return None
    with_zero = Max(Length("licence_number"), filter=Q(licence_number__startswith="0"))
    known = Firm.objects.filter(legal_kind=Firm.LegalKind.GUILD).aggregate(count=Count("pk"), most=with_zero)
    licences = [row.values["licence_number"] for row in numbered]
    most = max([known["most"] or 0, *(len(licence) for licence in licences if licence.startswith("0"))])
    is_open = not known["count"] and all(row.is_number for row in numbered)
    short = [
        (row.number, licence)
        for row, licence in zip(numbered, licences, strict=True)
        if not licence.startswith("0") and (is_open or len(licence) < most)
    ]
    if not short:
        return None
    number, first = short[0]
    longest = max(len(licence) for _number, licence in short)
    offered = [most] if most else range(longest + 1, longest + 1 + MORE_DIGITS)
    padded = [[digits, first.zfill(digits)] for digits in offered]
    return {"count": len(short), "row": number, "number": first, "offered": padded}
