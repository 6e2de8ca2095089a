"""The charts of where purchases went and who could have supplied them. They show only what is published."""

from fractions import Fraction
from typing import Any

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core.charts.bars import stacked_bar
from market.domain.cases.periods import Awards, awards, headline_period, is_complete, period_name
from market.domain.cases.sums import SUPPLY, WINNERS
from market.models import ProcurementCase
from persian.numbers import number, percent, rial_in_words, with_percent_sign

Row = dict[str, Any]
Winner = ProcurementCase.Winner
Supply = ProcurementCase.Supply
LOCATIONS: dict[str, tuple[str, Any]] = {
    Winner.OTHER_PROVINCE: ("disagree", gettext_lazy("Other provinces")),
    Winner.ABROAD: ("is-idle", gettext_lazy("Other countries")),
    Winner.LOCAL: ("agree", gettext_lazy("This province")),
}
ASSESSMENTS: dict[str, tuple[str, Any]] = {
    Supply.YES: ("agree", gettext_lazy("Could supply")),
    Supply.NO: ("is-idle", gettext_lazy("Could not supply")),
    Supply.UNKNOWN: ("neutral", gettext_lazy("Not known")),
}
MOST_SQUARES = 48
SQUARES_IN_A_ROW = 8
SQUARE_PITCH = 24


def summary_of(document: Row) -> Row:
    """The charts of the document's newest period. A chart with a withheld part is left out."""
    figures = headline_period(document)
    won = awards(figures)
    tables = figures["tables"]
    summary: Row = {"period": period_name(figures), "supply": supply(tables) if figures["outside"] else None}
    if won:
        parts = locations(tables[WINNERS], won)
        summary["locations"] = [(css, name, share(amount, won.amount)) for css, name, amount in parts]
        summary["bar"] = stacked_bar((css, amount, "") for css, _name, amount in parts)
    return summary


def share(part: int, whole: int) -> str:
    return str(with_percent_sign(percent(Fraction(100 * part, whole))))


def locations(rows: list[Row], won: Awards) -> list[tuple[str, Any, int]]:
    """(CSS class, name, rials). If a row of outside winners is withheld, their published total is shown."""
    outside = [row for row in rows if row["key"] in ProcurementCase.OUTSIDE]
    parts: list[tuple[str, Any, int]] = [("disagree", _("Outside the province"), won.outside)]
    if all(map(is_complete, outside)):
        parts = [(*LOCATIONS[row["key"]], row["amount"]) for row in outside]
    return [*parts, (*LOCATIONS[Winner.LOCAL], won.local)]


def supply(tables: Row) -> Row | None:
    """Left out if a row is withheld: the squares would not add up."""
    rows = tables.get(SUPPLY, [])
    if not rows or not all(map(is_complete, rows)):
        return None
    counts = [(ASSESSMENTS[row["key"]][0], row["cases"]) for row in rows]
    cases = sum(count for _css, count in counts)
    return {
        "able": sum(row["cases"] for row in rows if row["key"] == Supply.YES),
        "cases": cases,
        "is_assessed": any(row["key"] != Supply.UNKNOWN for row in rows),
        "has_squares": cases <= MOST_SQUARES,
        "chart": squares(counts) if cases <= MOST_SQUARES else stacked_bar((*pair, "") for pair in counts),
        "rows": [(*ASSESSMENTS[row["key"]], number(row["cases"]), rial_in_words(row["amount"])) for row in rows],
    }


def squares(counts: list[tuple[str, int]]) -> SafeString:
    """One square per purchase."""
    classes = [css for css, count in counts for _unit in range(count)]
    cells = [(css, *divmod(place, SQUARES_IN_A_ROW)) for place, css in enumerate(classes)]
    rects = format_html_join(
        "",
        '<rect class="{}" x="{}" y="{}" width="20" height="20" rx="3"/>',
        ((css, column * SQUARE_PITCH, row * SQUARE_PITCH) for css, row, column in cells),
    )
    size = SQUARES_IN_A_ROW * SQUARE_PITCH - 4, (cells[-1][1] + 1) * SQUARE_PITCH - 4
    return format_html('<svg class="units" viewBox="0 0 {} {}" aria-hidden="true">{}</svg>', *size, rects)
