"""An indicator's figures in its own unit, whichever unit the file writes them in."""

import re
from decimal import ROUND_HALF_UP, Decimal

from django.utils.translation import gettext as _

from persian.text import plain
from spreadsheets.importing.money import (
    FOREIGN,
    NEW_RIALS,
    SCALE,
    currency_of,
    factors_in,
    names_new_currency,
    scale_of,
)
from spreadsheets.importing.rows import Line
from spreadsheets.importing.values import PERCENT, PERCENT_WORDS, unit_key
from spreadsheets.reading.cells import Figure
from spreadsheets.reading.columns import head_key
from spreadsheets.reading.extra_rows import UNIT

CENT = Decimal("0.01")
SAME = "same"
OTHER = "other"
TOO_LARGE = 10**16
WHOLE_UNIT = re.compile(rf"(?<![^\W\d_])(?:{UNIT.pattern}|{SCALE.pattern})(?![^\W\d_])", re.IGNORECASE)
PERIODS = re.compile(r"سال|ماه|روز|days?")  # in a heading they say when, not what is counted


def figure_in(line: Line, name: str, unit: str, *, other_names: tuple[str, ...] = ()) -> Decimal | None:
    """The number of a column in this unit, with two decimals. ``other_names``: what the unit is called too."""
    value, own = line.quantity(name, is_percent=kind_of(unit) == "percent")
    if value is None:
        return None
    titles = (text for _number, text in line.sheet.table.titles)
    if currency_of(unit) and names_new_currency(own, line.text("unit"), line.head(name), *titles):
        line.refuse(name, NEW_RIALS)
        return None
    cell = line.cells.get(name)
    around = unit_around(line, name, unit)
    if isinstance(cell, Figure) and cell.scale > 1 and not SCALE.search(own or around):
        value *= cell.scale  # the format shortens the number, and nothing names its scale
    said = f"{own} {SCALE.sub('', around)}" if own and not SCALE.sub("", own).strip() else own or around
    if said and head_key(said) not in map(head_key, (unit, *other_names)):
        value = converted(line, name, value, unit_key(said), unit_key(unit))
    if value is None or abs(value) >= TOO_LARGE:
        return value
    rounded = value.quantize(CENT, ROUND_HALF_UP)
    if abs(rounded - value) > Decimal("1e-9"):
        line.note(_("The figure is rounded to two decimal places."))
    return rounded


def unit_around(line: Line, name: str, unit: str) -> str:
    """The unit of a bare number: in a column of its own, in the heading or, for money, in a title."""
    if line.has("unit"):
        return line.text("unit")
    in_head = [found[0] for found in WHOLE_UNIT.finditer(plain(line.head(name))) if not PERIODS.fullmatch(found[0])]
    if in_head or not currency_of(unit):
        return " ".join(in_head)
    titles = [plain(text) for _number, text in line.sheet.table.titles if factors_in(text)]
    return " ".join(found[0] for text in titles[-1:] for found in WHOLE_UNIT.finditer(text) if currency_of(found[0]))


def converted(line: Line, name: str, value: Decimal, said: str, unit: str) -> Decimal | None:
    """Scales and tomans are converted. Percent and money are never taken for something else."""
    words = {"said": _("percent") if said == PERCENT else said, "unit": _("percent") if unit == PERCENT else unit}
    is_only_scale = not SCALE.sub("", said).strip()
    if unit and not is_only_scale and kind_of(said) != kind_of(unit):
        line.refuse(name, _("The figure is in “%(said)s”, but the indicator is measured in “%(unit)s”.") % words)
        return None
    factor = Decimal(scale_of(said)) / scale_of(unit) * (currency_of(said) or currency_of(unit) or 1)
    factor /= currency_of(unit) or 1
    if factor != 1:
        line.note(_("The figure is converted from “%(said)s” to “%(unit)s”.") % words)
    if unit and not kind_of(unit) and head_key(SCALE.sub("", said)) not in head_key(unit):
        confirm_unit(line, name, words)
    return value * factor


def confirm_unit(line: Line, name: str, words: dict[str, str]) -> None:
    """«نفر» and «فراگیر» may count the same thing, or not."""
    mismatch = _("The figure is in “%(said)s”, but the indicator is measured in “%(unit)s”.") % words
    choices = {SAME: _("it counts the same thing: import it"), OTHER: _("it counts something else")}
    if line.decide("unit", mismatch, choices, for_all=_("For all figures in another unit")) == OTHER:
        line.refuse(name, mismatch, _("Correct the figure, or skip its row."))


def kind_of(unit: str) -> str:
    if PERCENT_WORDS.search(unit):
        return "percent"
    return "money" if currency_of(unit) else "foreign" if FOREIGN.search(unit) else ""
