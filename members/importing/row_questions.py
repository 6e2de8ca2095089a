"""Rows of a list of firms that have two readings: a former member, a remark, a producer, or one firm twice."""

import re
from collections.abc import Iterator
from functools import cached_property
from statistics import median_high
from typing import Any

from django.utils.translation import gettext as _

from members.domain.similar_names import similar_firms
from members.importing.columns import COLUMNS, PAGE
from members.importing.rows import NUMBERS, Row
from members.models import Firm
from persian.digits import localised, to_latin
from persian.text import search_key
from spreadsheets.importing.row_status import (
    COUNTS,
    ask_if_record,
    counts_by_section,
    counts_by_status,
    find_odd_last_rows,
    has_plain_name,
    list_filled,
    skip_letterless_name,
)
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked
from spreadsheets.reading.cells import says_nothing, unmerged
from spreadsheets.reading.columns import PASSED
from spreadsheets.reading.sheets import Sheet
from spreadsheets.reading.table import Table

CURRENT = (Firm.State.APPLIED, Firm.State.MORE_INFORMATION, Firm.State.ACTIVE)
IDENTIFYING = (*NUMBERS, "contact_phone", "public_phone", "contact_email")
NUMBER_OR_ADDRESS = re.compile(r"(?:\d[ -]?){7}|@")
FIRM = "firm"
PRODUCER = "producer"
SAME = "same"
OTHER = "other"


class RowQuestions:
    """Puts its questions, and the rows that their answers leave out, into ``checked``."""

    def __init__(self, sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        self.sheets = {sheet.name: sheet for sheet in sheets}
        self.checked = checked
        self.answers = answers
        states: Any = COLUMNS["state"].kind
        self.current_words = {word for word, state in states.words.items() if state in CURRENT}

    @cached_property
    def codes(self) -> set[str]:
        return set(Firm.objects.values_list("tracking_code", flat=True))

    def line(self, row: Row) -> Line:
        return Line(self.sheets[row.sheet], row.number, {}, self.checked, self.answers)

    def list_firms(self, sheet: Sheet) -> Iterator[tuple[int, dict[str, Any]]]:
        """Yield the number and cells of each row that is a firm to import, as far as that is settled."""
        odd_rows = find_footers(sheet.table) | find_bare_names(sheet.table)
        for number, cells in sheet.table.listed():
            line = Line(sheet, number, dict(cells), self.checked, self.answers)
            is_exported = line.has("tracking_code") or line.has(PAGE.name)
            if not is_exported and skip_letterless_name(line, "name"):
                continue
            may_be_remark = number in odd_rows and line.has("name") and not (is_exported or is_identified(line))
            if may_be_remark and ask_if_record(line, "name") != COUNTS:
                continue
            if counts_by_section(line) and self.is_current(line):
                yield number, cells

    def is_current(self, line: Line) -> bool:
        """An export lists the portal's own firms in every state, and changes none of those states."""
        if not line.has("state") or search_key(line.text("state")) in self.current_words:
            return True
        is_own = line.has("tracking_code") and line.text("tracking_code").upper() in self.codes
        return is_own or counts_by_status(line, "state")

    def is_said_to_be_firm(self, sheet: Sheet, number: int) -> bool:
        return ask_kind(Line(sheet, number, {}, Checked(), self.answers), "") == FIRM

    def ask_about_producers(self, rows: list[Row]) -> None:
        """A name and a mobile number fit a small firm too, unless the sheet lists only people."""
        for row in rows:
            if row.legal_kind != Firm.LegalKind.PRODUCER or "legal_kind" in row.values:
                continue
            line = self.line(row)
            if "name" not in line.sheet.table.names or ask_kind(line, row.name) == PRODUCER:
                line.note(_("Imported as an individual producer."))

    def state_default_kind(self, rows: list[Row]) -> None:
        for row in rows:
            if row.legal_kind == Firm.LegalKind.COMPANY and not (row.has_number or "legal_kind" in row.values):
                self.line(row).note(_("Without a number or a legal type, a firm is recorded as a company."))

    def find_repeats(self, new: list[Row]) -> list[Row]:
        """Ask about new rows with similar names, and return those that the user called another row's firm."""
        rows = [row for row in new if not row.as_typed.is_producer]
        unnumbered = [(place, row) for place, row in enumerate(rows) if not row.has_number]
        found = similar_firms([row.as_typed for _place, row in unnumbered], [row.as_typed for row in rows])
        repeats: dict[int, Row] = {}
        for (own, row), places in zip(unnumbered, found, strict=True):
            # Of two rows, the one with a number stays, or else the earlier one.
            others = (rows[at] for at in places if at not in repeats and (at < own or rows[at].has_number))
            other = next(others, None)
            if other and self.is_repeat(row, other):
                repeats[own] = row
        return list(repeats.values())

    def is_repeat(self, row: Row, other: Row) -> bool:
        line = self.line(row)
        names = {"name": row.name, "other": other.name, "row": place_in_words(other, row)}
        answer = line.decide(
            "similar",
            _("Is “%(name)s” the same firm as “%(other)s” in row %(row)s?") % names,
            {SAME: _("The same firm: leave this row out"), OTHER: _("A different firm: import it")},
            for_all=_("For all rows with similar names"),
        )
        if answer == SAME:
            line.skip(_("“%(name)s” is the firm in row %(row)s, as you said.") % names)
        return answer == SAME


def ask_kind(line: Line, name: str) -> str:
    return line.decide(
        "producer",
        _("“%(name)s” has no national ID or licence number. Is it a firm or an individual producer?") % {"name": name},
        {PRODUCER: _("An individual producer"), FIRM: _("A firm")},
        for_all=_("For all rows without a national ID or licence number"),
    )


def is_identified(line: Line) -> bool:
    """Whether the row has a long number or an email address, which no remark has."""
    quiet = line.quiet()
    return any(NUMBER_OR_ADDRESS.search(to_latin(quiet.text(name))) for name in IDENTIFYING if line.has(name))


def find_footers(table: Table) -> set[int]:
    """Return the odd last rows, apart from those with a plain name and most of the first row's details."""
    rows = dict(table.rows)
    footers = set()
    for number in find_odd_last_rows(table, "name"):
        is_sparse = len(list_filled(rows[number])) * 2 <= len(list_filled(table.rows[0][1]))
        if is_sparse or not has_plain_name(table, rows[number], "name"):
            footers.add(number)
    return footers


def find_bare_names(table: Table) -> set[int]:
    """Return the rows with only a name, if at least half have more. A row number counts only in a list of names."""
    ranks = {}
    for number, cells in table.rows:
        filled = [name for name, cell in zip(table.names, cells, strict=False) if not says_nothing(unmerged(cell))]
        has_details = len(filled) - filled.count(PASSED) > 1
        ranks[number] = (has_details, has_details or PASSED in filled)
    usual = median_high(ranks.values()) if ranks else ()
    return {number for number, rank in ranks.items() if rank < usual}


def place_in_words(row: Row, seen_from: Row) -> str:
    return localised(row.number) + ("" if row.sheet == seen_from.sheet else f" ({row.sheet})")
