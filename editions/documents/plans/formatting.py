"""Turn the document's values into cells (``documents.cells``) in the active language."""

import datetime as dt
import re
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from textwrap import shorten
from typing import Any

from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.cells import Cell, beside, figure, stacked
from editions.documents.outputs.report.parts import table
from editions.documents.plans.values import BudgetRow, Effect, PlanDocument, PlanRow
from persian.pairs import PERSIAN
from reports.domain.wording.words import Words

Block = dict[str, Any]
LATIN = re.compile("[A-Za-z]")
LINE_LENGTH = 100  # characters
SHORT_TITLE = 90  # characters of a title that is printed in full elsewhere


class Formatter:
    """``clean`` prepares a user's text for the file format."""

    def __init__(self, document: PlanDocument, clean: Callable[[str], str]) -> None:
        self.document = document
        self.clean = clean
        self.words = Words(year=document.year.year)
        self.is_all_sample = document.is_all_sample

    def plain(self, persian: str, english: str = "") -> str:
        return self.clean(self.words.plain(persian or english, english))

    def text(self, persian: str, english: str = "") -> Cell:
        text = self.plain(persian, english)
        is_persian_in_english = self.words.is_english and not english and PERSIAN.search(text)
        if not is_persian_in_english:
            return text
        lines = [["p", line] for line in text.split("\n")]  # a direction lasts only to the end of its line
        return lines[0] if len(lines) == 1 else stacked(*lines)

    def short_title(self, row: Any) -> Cell:
        return self.text(*(shorten(title, SHORT_TITLE, placeholder=" …") for title in (row.title, row.title_en)))

    def name(self, row: Any) -> Cell:
        """Of an institution or a sector; empty for None."""
        return beside(self.text(row.name, row.name_en), self.sample(row)) if row else ""

    def names(self, rows: Iterable[Any]) -> Cell:
        """On one line, unless one of them needs a mark."""
        rows = list(rows)
        if any(map(self.sample, rows)):
            return stacked(*map(self.name, rows))
        return _("; ").join(f"\u2068{self.plain(row.name, row.name_en)}\u2069" for row in rows)

    def short_day(self, day: dt.date) -> str:
        """For a narrow column: “22 Sep 2024”. Persian leaves out the year, which is the document's own."""
        if self.words.is_english:
            return " ".join([*self.words.day_and_month(day), str(day.year)])
        return str(self.words.short_day(day))

    def sample(self, row: Any) -> Cell:
        """A mark for a sample record, unless the whole document is marked."""
        return ["k", _("Sample")] if row.is_sample and not self.is_all_sample else ""

    def number(self, value: Decimal | int) -> Cell:
        return figure(self.words.figure(value))

    def numbered(self, number: int, title: Cell, *marks: Cell) -> Cell:
        """Word scrambles a Persian title with Latin words in it, unless its whole line runs from right to left."""
        label = f"{self.words.digits(number)}."
        is_mixed = title[:1] == ["p"] and LATIN.search(title[1])
        return beside(["p", f"{label} {title[1]}"], *marks) if is_mixed else beside(label, title, *marks)

    def plan_name(self, row: PlanRow, *, is_short: bool = True) -> Cell:
        plan = row.plan
        title = self.short_title(plan) if is_short else self.text(plan.title, plan.title_en)
        return self.numbered(plan.number, title, self.state(row), self.sample(plan))

    def state(self, row: PlanRow) -> Cell:
        """A mark for a plan that is not in force."""
        plan = row.plan
        if plan.is_draft:
            return ["k", capfirst(plan.get_state_display())]
        has_stop = any(effect == Effect.STOPPED for _decision, effect in row.decisions)
        return ["k", _("Stopped")] if has_stop and plan.is_stopped_on(self.document.day) else ""

    def amounts(self, lines: Sequence[BudgetRow]) -> list[Cell]:
        """The cells below ``amount_heads()``. Pledges are never added to approved amounts."""
        approved = sum(line.rials for line in lines if not line.is_pledge)
        pledged = sum(line.rials for line in lines if line.is_pledge)
        return [self.number(rials) if rials else "—" for rials in (approved, pledged)]

    def budget_table(self, label: str, lines: Sequence[tuple[Cell, BudgetRow]]) -> Block:
        """Each line comes with its cell of the first column, which ``label`` heads."""
        rows = [
            [
                name,
                self.text(line.funding.subject, line.funding.subject_en),
                capfirst(line.funding.get_kind_display()),
                *self.amounts([line]),
            ]
            for name, line in lines
        ]
        total = [pgettext("editions", "Total"), "", "", *self.amounts([line for _name, line in lines])]
        block: Block = table([label, _("Purpose"), _("Type"), *amount_heads()], [1, 1, 0, 0, 0], rows, total)
        return block


def amount_heads() -> list[str]:
    return [_("Approved (rials)"), _("Pledged (rials)")]


def estimate_lines(cell: Cell) -> int:
    """How many lines a cell or a row of cells would take across the whole page."""
    return 1 + _length(cell) // LINE_LENGTH


def _length(cell: Cell) -> int:
    """In characters. A line break counts as a full line."""
    if isinstance(cell, str):
        return len(cell) + cell.count("\n") * LINE_LENGTH
    breaks = len(cell[1][1:]) if cell[:1] == ["+"] else 0
    return sum(map(_length, cell)) + breaks * LINE_LENGTH
