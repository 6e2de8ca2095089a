"""What the matching page says about a plan's fields, and which values each of them can hold."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from django.utils.functional import lazy
from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from actionplans.importing.periods import SERIAL, period_of
from persian.jalali import month_end_name, today, year_of
from persian.text import plain
from spreadsheets.importing.money import FOREIGN, amount_of, factors_in
from spreadsheets.importing.values import quantity_of
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.columns import Column
from spreadsheets.reading.contents import DATES, FIGURES, MARKS, TEXT, classify_cell, is_prose, readable_by
from spreadsheets.reading.extra_rows import LETTER

PUBLICITY = _("Everything in a plan can become public once it is approved, except the fields marked “not public”.")
NOTES = {"responsible": _("not public")}
# Figures under such a heading are something else. Under «برنامه» they are plans' numbers, so its title is not here.
PROSE = (
    "plan_title_en",
    "objective",
    "lead",
    "partners",
    "contact",
    "done_when",
    "responsible",
    "indicator",
    "institution",
    "subject",
)
month_name = lazy(month_end_name, str)
LABELS = {
    "plan_title": _("Title of the plan"),
    "objective": _("Objective of the plan"),
    "sections": _("Sectors"),
    "contact": _("Contact person for the plan"),
    "activity": _("Title of the activity"),
    "start": _("Start date"),
    "finish": _("Finish date"),
    "period": _("Period (from … to …)"),
    "done_when": _("Deliverable (done when)"),
    "unit": _("Unit of the indicator"),
    "level": _("Level of the indicator"),
    "direction": _("Direction of the indicator"),
    "from_value": _("Starting value of the indicator"),
    "amount": _("Budget"),
    "institution": _("Name of the funder"),
    "subject": _("Purpose of the budget"),
    # By name, so that nobody takes month 1 for January.
    **{f"month_{month}": format_lazy(_("Mark for {month}"), month=month_name(month)) for month in range(1, 13)},
    **{
        f"quarter_{quarter}": format_lazy(
            _("Mark for {first} to {last}"), first=month_name(3 * quarter - 2), last=month_name(3 * quarter)
        )
        for quarter in range(1, 5)
    },
}
HOLDS: dict[str, tuple[str, ...]] = {
    **dict.fromkeys(("plan_title", "objective", "lead", "partners", "contact", "activity", "responsible"), (TEXT,)),
    **dict.fromkeys(("indicator", "unit", "institution"), (TEXT,)),
    **dict.fromkeys(("amount", "funder_share", "target", "from_value", "weight", "plan_weight"), (FIGURES,)),
    **dict.fromkeys(("duration", "progress"), (FIGURES,)),
    **dict.fromkeys(("start", "finish", "period"), (DATES, TEXT, FIGURES)),  # as far as ``is_period`` agrees
    "done_when": (TEXT, FIGURES),
}
is_quantity = readable_by(lambda cell: quantity_of(cell, is_percent=True)[0])
is_amount = readable_by(amount_of)


def is_period(cell: Any) -> bool:
    """Also a date in a form that is repaired or asked about later, such as a serial number."""
    is_date = classify_cell(cell) == DATES or SERIAL.fullmatch(plain(cell_text(cell)))
    return bool(is_date) or readable_by(partial(period_of, year=year_of(today())))(cell)


def has_letters(cell: Any) -> bool:
    return bool(LETTER.search(cell_text(cell)))


def names_money_unit(cell: Any) -> bool:
    text = cell_text(cell)
    return bool(factors_in(text) or FOREIGN.search(text))


# A target may be in words, and “Done when” a figure.
ACCEPTS: dict[str, Callable[[Any], bool]] = {
    **{name: is_prose for name in PROSE if name != "done_when"},
    **dict.fromkeys(("weight", "plan_weight"), is_quantity),
    **dict.fromkeys(("start", "finish", "period"), is_period),
    "activity": has_letters,  # “1.1 Design” looks like a figure with its unit
    "money_unit": names_money_unit,
    "amount": is_amount,
    "funder_share": lambda cell: is_quantity(cell) or is_amount(cell),
}


def describe_field(column: Column) -> Column:
    name = column.name
    holds = (MARKS,) if column.is_month else HOLDS.get(name, ())
    return replace(column, label=LABELS.get(name, ""), note=NOTES.get(name, ""), holds=holds, accepts=ACCEPTS.get(name))
