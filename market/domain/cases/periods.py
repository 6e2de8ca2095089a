"""Published periods of purchases, their sum, and the shares that may be stated. No database access.

A publication's document has the figures for all years (``all``, ``outside`` and ``tables``), and under ``periods`` the
same for each period. A sum that lacks a hidden cell is marked ``incomplete``. A document of version 1 is one period
without years.
"""

from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _

from market.domain.cases.sums import QUARTERS, WINNERS
from market.models import ProcurementCase
from persian.jalali import year_name

Figures = dict[str, Any]
Row = dict[str, Any]
Winner = ProcurementCase.Winner

VERSION = 2


def published_periods(document: Figures) -> list[Figures]:
    """Oldest first."""
    return list(document.get("periods", [document]))


def combine(periods: list[Figures]) -> Figures:
    """The document of a publication. It adds only the cells that the periods show."""
    cells: dict[str, dict[Any, list[Row]]] = {}
    unpublished = {WINNERS: [{"key": key, "hidden": True} for key in Winner.values]}  # version 1 could omit the table
    for period in periods:
        for name, rows in (unpublished | period["tables"]).items():
            for row in rows:
                cells.setdefault(name, {}).setdefault(row["key"], []).append(row)
    tables = {name: [add_cells(rows) for rows in table.values()] for name, table in cells.items()}
    tables.get(QUARTERS, []).sort(key=lambda row: row["key"])
    outside = [period["outside"] for period in periods if period["outside"]]
    return {
        "version": VERSION,
        "all": grand_total(periods),
        "outside": add_cells(outside) if outside else None,
        "tables": tables,
        "periods": periods,
    }


def add_cells(cells: list[Row]) -> Row:
    """The sum has the newest cell's name."""
    shown = [cell for cell in cells if not cell.get("hidden")]
    if not shown:
        return cells[-1]
    names = {key: value for key, value in cells[-1].items() if key in ("key", "name", "name_en")}
    sums = {measure: sum(cell[measure] for cell in shown) for measure in ("cases", "amount")}
    return names | sums | ({"incomplete": True} if len(shown) < len(cells) else {})


def grand_total(periods: list[Figures]) -> Row | None:
    """A period whose total is withheld adds its shown parts, so that the sum is never below one of its rows."""
    if not any(period["all"] for period in periods):
        return None
    parts: list[Row] = []
    for period in periods:
        others = [row for row in period["tables"].get(WINNERS, []) if row["key"] not in ProcurementCase.OUTSIDE]
        parts += [period["all"]] if period["all"] else filter(None, [period["outside"], *others, {"hidden": True}])
    return add_cells(parts)


def is_complete(cell: Row | None) -> bool:
    return cell is not None and not cell.get("hidden") and not cell.get("incomplete")


def cell_share(cell: Row, total: int | None) -> Fraction | None:
    """In percent; None unless both the cell and the total are complete."""
    return Fraction(100 * cell["amount"], total) if total and is_complete(cell) else None


@dataclass(frozen=True)
class Awards:
    """The purchases with a known winner: their number, and the rials won inside and outside the province."""

    cases: int
    local: int
    outside: int

    @property
    def amount(self) -> int:
        return self.local + self.outside

    def share(self, amount: int) -> Fraction:
        return Fraction(100 * amount, self.amount)


def awards(figures: Figures) -> Awards | None:
    """None if a part is withheld. What version 1 left over of a year is not a fair sample, so it has no share."""
    if WINNERS not in figures["tables"] or figures.get("is_remainder"):
        return None
    nothing: Row = {"cases": 0, "amount": 0}
    local = next((row for row in figures["tables"][WINNERS] if row["key"] == Winner.LOCAL), nothing)
    outside = figures["outside"] or nothing
    if not is_complete(local) or not local["cases"] + outside["cases"]:
        return None
    return Awards(local["cases"] + outside["cases"], local["amount"], outside["amount"])


def headline_period(document: Figures) -> Figures:
    """The newest period, whatever its outcome.

    What version 1 left over of a year is not a fair sample, so all years take its place.
    """
    newest = published_periods(document)[-1]
    return document if newest.get("is_remainder") else newest


def period_name(figures: Figures) -> str:
    if "periods" in figures:
        return period_name(figures["periods"][0]) if len(figures["periods"]) == 1 else _("All published years")
    if "years" not in figures:
        return _("Purchases published before yearly statistics began")
    first, last = map(year_name, figures["years"])
    years = first if first == last else _("%(first)s to %(last)s") % {"first": first, "last": last}
    if figures["is_remainder"]:
        return _("%(years)s, purchases not published before") % {"years": years}
    return _("%(years)s, with earlier purchases counted late") % {"years": years} if figures["has_late"] else str(years)
