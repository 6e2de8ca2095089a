"""A row for each year. There is no total: rials of different years cannot be added up."""

from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.cells import Cell, beside, figure, quiet, stacked, strong
from editions.documents.outputs.report.amount_columns import AmountColumns
from editions.documents.outputs.report.drawing import clipped
from editions.documents.outputs.report.parts import table
from editions.documents.outputs.report.progress_columns import NO_TICK
from editions.documents.outputs.report.pruning import pruned
from editions.domain.payments import AMOUNTS
from reports.domain.wording.words import Words
from reports.registries.comparing import Compared
from reports.views.pages import comparison

ROOMY = 6  # years whose rows get two lines each


def years_table(years: list[int], rows: list[Compared], words: Words) -> dict[str, Any]:
    """``years`` includes those that nobody opened in the portal, which have no row."""
    by_year = {row.year.year: row for row in rows}
    amounts = AmountColumns(
        words,
        largest=max(row.approved or 0 for row in rows),
        separates_kinds=any(row.paid_in_kind for row in rows),
    )
    join = stacked if len(years) <= ROOMY else beside
    is_mixed = len({row.is_sample for row in rows}) > 1

    def cells(year: int) -> list[Cell]:
        name = strong(words.year_name(year))
        row = by_year.get(year)
        if row is None:
            return [name, quiet(_("Not recorded in this portal.")), "", "", *amounts.cells(None), ""]
        panel = comparison.panel(row, words)
        mark = ["k", _("Sample")] if is_mixed and row.is_sample else ""
        state = comparison.column(row, words)["state"]
        details = quiet(" – ".join(map(str, filter(None, [state, panel["text"]]))))
        return [
            name,
            join(strong(panel.get("heading", "")), beside(details, mark)),
            bar(row),
            figure(words.figure(row.plans)),
            *amounts.cells({key: getattr(row, key) for key in AMOUNTS}),
            figure(words.figure(row.gaps_closed)),
        ]

    head = [_("Year"), pgettext("summary", "Progress of the action plans"), "", _("Plans"), *amounts.head]
    head.append(_("Gaps\nclosed"))
    block = table(head, [0, 1, 0, 0, *amounts.widths(), 0], [cells(year) for year in years])
    return pruned([block | {"lists_rows": True}])[0]


def bar(row: Compared) -> Cell:
    """Work that nobody verified is only outlined."""
    headline = row.headline
    done = headline.done if headline else row.verified
    reported = headline.reported if headline and done is None else None
    if done is None and reported is None:
        return ""
    tick = NO_TICK if headline is None or headline.expected is None else clipped(headline.expected)
    return ["bar", tick, clipped(reported or 0), clipped(done or 0)]


def year_notes(rows: list[Compared], words: Words) -> list[str]:
    notes = []
    if any(row.approved for row in rows):
        notes.append(_("Amounts are at current prices."))
    if unpaid := [words.year_name(row.year.year) for row in rows if row.approved and not row.paid]:
        notes.append(_("No payments recorded for %(years)s.") % {"years": words.listed(unpaid)})
    if any(row.edition for row in rows):
        notes.append(_("A year with a published annual report has that report’s figures."))
    if not all(row.edition for row in rows):
        notes.append(_("Figures of a year without a published annual report are provisional."))
    return notes
