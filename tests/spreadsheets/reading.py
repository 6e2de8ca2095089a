"""Read a file as the wizard does, without an importer."""

from spreadsheets.reading.limits import MAX_ROWS
from spreadsheets.reading.sheets import Kind, find_sheets
from spreadsheets.reading.source import open_source


def read_sheets(content, kinds, matched=None, most=MAX_ROWS, answers=None):
    return find_sheets(open_source(content, most), kinds, matched or {}, answers or {})


def read_table(content, columns):
    """The first sheet that is read with these ``Columns``."""
    kind = Kind("list", "", tuple(columns.columns.values()))
    matched = {key: name if name in columns.columns else "" for key, name in columns.matched.items()}
    return read_sheets(content, [kind], {kind.name: matched})[0].table
