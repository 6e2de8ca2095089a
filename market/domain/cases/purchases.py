"""The headline and the two charts about reported purchases. They show only what the publication itself shows."""

from fractions import Fraction
from typing import Any

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core.charts.bars import stacked_bar
from council.models.cluster import in_language
from market.domain.cases.periods import Awards, awards, headline_period, is_complete, period_name
from market.domain.cases.sums import REASONS, SUPPLY, WINNERS
from market.models import ProcurementCase
from persian.numbers import number, percent, rial_in_words, with_percent_sign

Row = dict[str, Any]
Winner, Supply = ProcurementCase.Winner, ProcurementCase.Supply
LOCATIONS: dict[str, tuple[str, Any]] = {
    Winner.OTHER_PROVINCE: ("away", gettext_lazy("Other provinces")),
    Winner.ABROAD: ("abroad", gettext_lazy("Other countries")),
    Winner.LOCAL: ("local", gettext_lazy("This province")),
}
ASSESSMENTS: dict[str, tuple[str, Any]] = {
    Supply.YES: ("agree", gettext_lazy("Could supply")),
    Supply.NO: ("is-idle", gettext_lazy("Could not supply")),
    Supply.UNKNOWN: ("neutral", gettext_lazy("Not known")),
}
MOST_REASONS, MOST_SQUARES, SQUARES_IN_A_ROW, SQUARE_PITCH = 6, 48, 8, 24


def summary_of(document: Row) -> Row | None:
    """None while too few purchases are published to say anything."""
    figures, place = headline_period(document)
    won, outside, tables = awards(figures), figures["outside"], figures["tables"]
    if not won and not outside:
        return None
    summary: Row = {"all": None, "outside": total(outside), "period": period_name(figures), "period_number": place}
    if won:
        parts = locations(tables[WINNERS], won)
        summary |= {
            "all": total({"cases": won.cases, "amount": won.amount}),
            "share": share(won.outside, won.amount),
            "locations": [(css, name, share(amount, won.amount)) for css, name, amount in parts],
            "bar": stacked_bar((css, amount, "") for css, _name, amount in parts),
        }
    if outside:
        summary |= {"reasons": reasons(tables.get(REASONS, []), outside["amount"]), "supply": supply(tables)}
    return summary


def total(row: Row | None) -> Row | None:
    return {"cases": number(row["cases"]), "amount": rial_in_words(row["amount"])} if row else None


def share(part: int, whole: int) -> str:
    return str(with_percent_sign(percent(Fraction(100 * part, whole))))


def locations(rows: list[Row], won: Awards) -> list[tuple[str, Any, int]]:
    """(CSS class, name, rials). If a row of outside winners is withheld, their published total is shown."""
    outside = [row for row in rows if row["key"] in ProcurementCase.OUTSIDE]
    parts: list[tuple[str, Any, int]] = [("away", _("Outside the province"), won.outside)]
    if all(map(is_complete, outside)):
        parts = [(*LOCATIONS[row["key"]], row["amount"]) for row in outside]
    return [*parts, (*LOCATIONS[Winner.LOCAL], won.local)]


def reasons(rows: list[Row], whole: int) -> Row | None:
    shown = sorted(filter(is_complete, rows), key=lambda row: -row["amount"])
    if not shown:
        return None
    return {
        "rows": [
            {
                "name": in_language(row["name"], row["name_en"]),
                "amount": row["amount"],
                "share": share(row["amount"], whole),
            }
            for row in shown[:MOST_REASONS]
        ],
        "scale": shown[0]["amount"],
        "withheld": len(rows) - len(shown),
    }


def supply(tables: Row) -> Row | None:
    """Left out if a row is withheld: the squares would not add up."""
    rows = tables.get(SUPPLY, [])
    if not rows or not all(map(is_complete, rows)):
        return None
    counts = [(ASSESSMENTS[row["key"]][0], row["cases"]) for row in rows]
    cases = sum(count for _css, count in counts)
    return {
        "able": sum(row["cases"] for row in rows if row["key"] == Supply.YES),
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
