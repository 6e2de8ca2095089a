"""The workbook's sheets on reach, prices and the members' verdict; none for a report without them."""

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from editions.outputs.reader import Reader
from editions.outputs.tables.columns import AMOUNT, ANY, LONG, TEXT, WHOLE, Column, Table
from editions.result_lines import figure_lines, index_source, verdict_head, verdict_lines


def results(reader: Reader) -> Table | None:
    rows = [[name, (AMOUNT, value)] for name, value in figure_lines(reader.document)]
    if source := index_source(reader.document, reader.words):
        rows.append([source, (TEXT, "")])
    columns = [Column(_("Figure"), width=LONG), Column(_("Value"), kind=ANY)]
    return Table(_("Results for firms"), columns, rows) if rows else None


def verdict(reader: Reader) -> Table | None:
    first, *others = verdict_head()
    hidden = (TEXT, pgettext("figure", "hidden"))
    rows = [
        [statement, *(hidden if count is None else (WHOLE, count) for count in counts)]
        for statement, counts in verdict_lines(reader.document)
    ]
    columns = [Column(first, width=LONG), *(Column(title, kind=ANY) for title in others)]
    return Table(_("Members’ verdict"), columns, rows) if rows else None
