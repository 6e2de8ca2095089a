"""What the columns of one sheet say about each row: whether money arrived, and for which year."""

import datetime as dt
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _

from persian.jalali import year_of
from persian.text import search_key
from spreadsheets.importing.records import PassedOver
from spreadsheets.importing.rows import Line, lines_of
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.payments import words
from spreadsheets.payments.columns import FEE, PAID, figure_of, is_headed, may_hold_payments
from spreadsheets.payments.dates import confirm_order, payment_day, years_of_cell
from spreadsheets.payments.directions import confirm_direction
from spreadsheets.payments.remarks import ABOUT_THE_PAYER, WORD
from spreadsheets.payments.wording import Wording
from spreadsheets.reading.cells import LOST, Fault, cell_text, says_nothing, unmerged
from spreadsheets.reading.columns import PASSED, head_key, question_key
from spreadsheets.reading.sheets import Sheet

RECEIVED = "received"
OWED = "owed"
DESCRIBING = ("purpose", "note", "narration")
FREE_TEXT = (*DESCRIBING, "reference", "year", "direction")


@dataclass(frozen=True)
class Remark:
    """A cell that may say what a row is. ``field`` is None in a column that is not imported."""

    field: str | None
    head: str
    text: str

    def __str__(self) -> str:
        return ": ".join(filter(None, (self.head, self.text[:200])))


def remark_text(cell: Any) -> str:
    """A cell whose letters are lost could say anything."""
    if isinstance(cell, Fault):
        return "???" if cell.reason == LOST else ""
    return "" if says_nothing(cell) or cell_text(cell) in ("0", "۰") else cell_text(cell)


def description_of(line: Line) -> str:
    quiet = line.quiet()
    return " · ".join(filter(None, (quiet.text(name) for name in DESCRIBING if line.has(name))))


def values_of(line: Line, name: str) -> list[str]:
    return line.text(name, one_line=False).split("\n") if line.has(name) else []


def lone_texts(lines: list[Line]) -> Iterator[tuple[int, str]]:
    """Subheadings that are not merged across the table."""
    for line in lines:
        if len(names := list(filter(line.has, line.cells))) == 1:
            yield line.row, line.text(names[0])


def text_above(texts: list[tuple[int, str]], line: Line) -> str:
    count = bisect_left(texts, (line.row, ""))
    return texts[count - 1][1] if count else ""


class Statement:
    """A bank's statement, or somebody's own list of payments."""

    def __init__(self, sheet: Sheet, checked: Checked, answers: Answers, wording: Wording) -> None:
        self.sheet = sheet
        self.wording = wording
        self.checked = checked
        self.answers = answers
        self.direction = confirm_direction(sheet, checked, answers, wording)
        self.lines = list(lines_of(sheet, Checked(), answers))
        self.names = set(sheet.table.names)
        self.stray = set(sheet.table.stray)
        self.figures = {line.row: figure_of(line.cell("amount")) for line in self.lines}
        self.is_signed = any(figure and figure < 0 for figure in self.figures.values())
        self.has_statuses = any(
            not (words.FAILED.search(one) or words.NO.fullmatch(one)) for one in self.distinct("status")
        )
        self.has_deposits = any(map(words.INCOMING.search, self.distinct("direction")))
        self.is_from_bank = self.is_signed or bool(
            self.names & {"debit", "direction", "balance", "status", "narration"}
        )
        self.head = sheet.table.heads[sheet.table.names.index("amount")]
        self.subheadings = sorted([*sheet.table.bands, *lone_texts(self.lines)])
        self.year_headings = [(row, text) for row, text in self.subheadings if words.years_in(text)]

    def distinct(self, name: str) -> set[str]:
        return {search_key(text) for line in self.lines for text in values_of(line, name)}

    @cached_property
    def date_order(self) -> str:
        return confirm_order(self.lines, self.sheet.name, self.checked, self.answers)

    def day(self, line: Line) -> dt.date | None:
        return payment_day(line, self.date_order)

    @cached_property
    def remarks(self) -> dict[int, list[Remark]]:
        """By row, its free text and its cells in unread columns."""
        table = self.sheet.table
        fields = {
            at: name if name in FREE_TEXT else None
            for at, name in enumerate(table.names)
            if name in FREE_TEXT or (name in (None, PASSED) and not ABOUT_THE_PAYER.search(search_key(table.heads[at])))
        }
        return {
            row: [
                Remark(fields[at], table.heads[at], text)
                for at, cell in enumerate(cells)
                if at in fields and (text := remark_text(unmerged(cell)))
            ]
            for row, cells in table.rows
        }

    def description(self, line: Line) -> str:
        """What the row says of itself, for the preview."""
        remarks = self.remarks[line.row]
        shown = (one for one in remarks if one.field in DESCRIBING or (not one.field and WORD.search(one.text)))
        return " · ".join(one.text[:200] for one in shown)

    def warn_about_other_payments(self) -> None:
        """Name the columns for years or instalments that were not chosen."""
        table = self.sheet.table
        text = _("The amounts under “%(head)s” are not imported. If they are payments, import that column separately.")
        for at, name in enumerate(table.names):
            if name in (None, PASSED) and may_hold_payments(table, at):
                self.checked.warnings.add(text % {"head": table.heads[at]}, self.sheet.name)

    @cached_property
    def lists_debts(self) -> bool:
        """Whether the amounts are what was owed. That is asked if a column may hold what is left of them."""
        if "balance" not in self.names or self.names & {"owed", "debit"} or is_headed(PAID, self.head):
            return False
        pairs = [(self.figures[line.row] or 0, figure_of(line.cell("balance")) or 0) for line in self.lines]
        if not is_headed(FEE, self.head) and any(left > amount for amount, left in pairs):  # an account's balance
            return False
        key = question_key("owed", self.head, self.sheet.name)
        choices = {RECEIVED: _("What was paid"), OWED: _("What was owed: subtract the remaining balance")}
        if self.answers.values.get(key) not in choices:
            title = _("What are the amounts under “%(head)s”?") % {"head": self.head}
            self.checked.ask(Missing(key, title, tuple(choices.items())))
        return self.answers.values.get(key) == OWED

    def is_withdrawal(self, line: Line) -> bool:
        if self.direction is None or line.row in self.direction.incoming:
            return False
        return line.row in self.direction.outgoing or (self.figures[line.row] or 0) < 0

    def failure(self, line: Line) -> str:
        """The words by which the row says that the money did not arrive."""
        for text in values_of(line, "status"):
            if words.FAILED.search(search_key(text)) or words.NO.fullmatch(search_key(text)):
                return f"{line.head('status')}: {text[:80]}"
        for text in values_of(line, "returned"):
            if words.YES.fullmatch(search_key(text)):
                return f"{line.head('returned')}: {text}"
        return ""

    def require_amount(self, line: Line) -> None:
        """Raises PassedOver for a row by which no money came in."""
        if self.is_withdrawal(line):
            raise PassedOver(self.wording.other_direction)
        may_be_empty = self.is_from_bank or "owed" in self.names or not line.has("paid_on")
        says_unpaid = self.figures[line.row] is None and words.FAILED.match(search_key(line.quiet().text("amount")))
        if self.figures[line.row] == 0 or says_unpaid or (may_be_empty and not line.has("amount")):
            raise PassedOver(_("Nothing was paid in this row."))

    def has_open_words(self, line: Line) -> bool:
        """Ask once what each unknown status or direction means. Raises PassedOver if its rows are to be skipped."""
        is_open = False
        for name, text in self.unknown_words(line):
            if line.known(name, text, {}, [(RECEIVED, self.wording.status)], _("skip these rows")):
                continue
            if line.answers.words.get(name, {}).get(head_key(text) or text) == "":
                raise PassedOver
            is_open = True
        return is_open

    def unknown_words(self, line: Line) -> Iterator[tuple[str, str]]:
        for text in values_of(line, "status") or ([_("(empty)")] if self.has_statuses else []):
            if not (words.SUCCEEDED.fullmatch(search_key(text)) or words.YES.fullmatch(search_key(text))):
                yield "status", text
        for text in [] if self.has_refund(line) else values_of(line, "returned"):
            if text != "0" and not words.NO.fullmatch(search_key(text)):
                yield "returned", text
        if self.direction and line.row in self.direction.incoming:
            return
        text = line.text("direction") or (_("(empty)") if self.has_deposits else "")
        key = search_key(text)
        if text and (words.OUTGOING.search(key) or not (words.INCOMING.search(key) or words.METHOD.fullmatch(key))):
            yield "direction", text

    def has_refund(self, line: Line) -> bool:
        """Whether the row has a smaller sum under a heading such as «مبلغ برگشتی». A 1 there means “yes”."""
        refunded = figure_of(line.cell("returned")) if line.has("returned") else None
        paid = self.figures[line.row]
        return bool(refunded and paid and refunded != 1 and abs(refunded) < abs(paid))

    @cached_property
    def returns(self) -> dict[Decimal, list[Line]]:
        """By amount, the rows that may reverse the payment of another row."""
        found = defaultdict(list)
        for line in self.lines:
            if self.is_withdrawal(line) or self.failure(line):
                found[abs(self.figures[line.row] or figure_of(line.cell("debit")) or Decimal(0))].append(line)
        return found

    def years(self, line: Line) -> list[int]:
        """The years that the row's money is for, by the nearest text that says so."""
        if line.has("year"):
            return line.read("year", years_of_cell) or []
        text = description_of(line)
        key = search_key(text)
        if (line.has("purpose") or "سال" in key or words.FOR_YEAR.search(key)) and (years := words.years_in(text)):
            return years
        if (line.has("purpose") or words.FOR_YEAR.search(key)) and (years := self.relative_years(key, line)):
            return years
        years = words.years_in(text_above(self.year_headings, line)) or self.stated_years
        return years or self.relative_years(self.subject, line)

    def relative_years(self, key: str, line: Line) -> list[int]:
        """“This year” and “last year”, counted from the date of the payment."""
        ago = [count for count, pattern in enumerate(words.YEARS_AGO) if pattern.search(key)]
        day = self.day(line.quiet()) if ago else None
        return sorted(year_of(day) - count for count in ago) if day else []

    def subheadings_above(self, line: Line) -> list[str]:
        """The nearest one, and those above it as long as they only name a month or a year."""
        found = []
        for _row, text in reversed(self.subheadings[: bisect_left(self.subheadings, (line.row, ""))]):
            found.append(text)
            if not words.PERIOD.fullmatch(search_key(text)):
                break
        return found

    def texts_above(self, line: Line) -> list[str]:
        return [*self.titles, *self.subheadings_above(line)]

    @cached_property
    def frame(self) -> list[str]:
        """What speaks of the whole sheet: titles, notes below the last amount, totals' labels and empty columns."""
        table = self.sheet.table
        last = max((row for row, figure in self.figures.items() if figure), default=0)
        notes = [text for row, text in self.subheadings if row > last]
        totals = [cell for _row, cells in table.totals for cell in cells if isinstance(cell, str)]
        empty = [table.heads[at] for at in sorted(table.empty_columns) if table.names[at] is None]
        return [
            *self.titles,
            *notes,
            *totals,
            *(head for head in empty if not ABOUT_THE_PAYER.search(search_key(head))),
        ]

    @cached_property
    def undated(self) -> dict[int, str]:
        """By row, the heading of a second date column, such as «تاریخ وصول», that is still empty."""
        table = self.sheet.table
        unread = [at for at, name in enumerate(table.names) if name in (None, PASSED)]
        places = [at for at in unread if words.ARRIVAL_DATE.fullmatch(search_key(table.heads[at]))]
        return {
            row: table.heads[at]
            for row, cells in table.rows
            for at in places
            if at >= len(cells) or says_nothing(cells[at])
        }

    @cached_property
    def titles(self) -> list[str]:
        return [*(text for _row, text in self.sheet.table.titles), self.sheet.title]

    @cached_property
    def subject(self) -> str:
        """The search keys of the amount's heading and of the titles that say what the money is for."""
        return " · ".join([search_key(self.head), *filter(words.FOR_YEAR.search, map(search_key, self.titles))])

    @cached_property
    def stated_years(self) -> list[int]:
        owed = self.lines[0].head("owed") if self.lines else ""
        return words.years_in(self.head) or words.years_in(owed) or words.years_in(self.subject)

    @cached_property
    def mentioned_years(self) -> list[int]:
        """Years in a title that may only be the period of the list, as they are on an account's statement."""
        return [] if "debit" in self.names else words.years_in(" · ".join(self.titles))
