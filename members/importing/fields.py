"""What the matching page says about a firm's fields, and which values each of them can hold."""

from collections.abc import Callable
from typing import Any

from django.utils.translation import gettext_lazy as _

from members.importing.kinds import PastDay, Year
from members.models import Firm
from persian.contacts import read_email, read_phone
from spreadsheets.importing.contacts import usable_by
from spreadsheets.reading.contents import DATES, FIGURES, TEXT, has_only_figures, is_prose, readable_by
from spreadsheets.reading.table import Table

PUBLICITY = _("The marked fields can appear in the public directory, if the member is listed there.")
PUBLIC = ("name", "name_en", "sections", "capabilities", "active_since", *Firm.SHOWN_BY)
PROSE = ("name", "name_en", "guild", "city", "address", "about", "about_en", "contact_person")
LABELS = {
    "size": _("Number of employees, or size"),
    "sections": _("Sectors"),
    "state": _("Status (whether the row counts)"),
    "contact_person": _("Manager or contact person"),
    "contact_phone": _("Mobile or contact phone"),
}
HOLDS: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(("name", "contact_person", "contact_email", "city", "address", "about", "sections"), (TEXT,)),
    **dict.fromkeys(("national_id", "licence_number", "postal_code", "contact_phone", "size"), (FIGURES,)),
    "state": (TEXT,),
    "founded": (FIGURES, DATES),
    "active_since": (DATES,),
}
ACCEPTS: dict[str, Callable[[Any], bool]] = {
    **dict.fromkeys(PROSE, is_prose),
    **dict.fromkeys(("contact_phone", "public_phone"), usable_by(read_phone)),
    "contact_email": usable_by(read_email),
    "founded": readable_by(Year().read),
    "active_since": readable_by(PastDay().read),
    **dict.fromkeys(("national_id", "licence_number", "postal_code"), lambda cell: any(map(str.isdigit, str(cell)))),
}


def describe_field(name: str) -> dict[str, Any]:
    """Return the field's arguments for ``Column``."""
    return {
        "label": LABELS.get(name, ""),
        "note": _("can become public") if name in PUBLIC else "",
        "holds": HOLDS.get(name, ()),
        "accepts": ACCEPTS.get(name),
    }


def refine_prose(table: Table, names: list[str | None]) -> list[str | None]:
    """Forget the guess that a column of figures holds prose, such as plot numbers under «محل شرکت»."""
    return [None if name in PROSE and has_only_figures(table.column(at)) else name for at, name in enumerate(names)]
