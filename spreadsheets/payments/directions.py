"""A sheet with two directions. A bank's credit is an accountant's debit, so a person says which is money received."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from persian.numbers import number
from persian.text import search_key
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line, lines_of
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.payments import words
from spreadsheets.payments.columns import figure_of
from spreadsheets.reading.columns import question_key
from spreadsheets.reading.sheets import Sheet

FIRST = "first"
SECOND = "second"
NEITHER = "neither"
EXAMPLES = 3
DESCRIBING = ("member", "institution", "purpose", "note", "narration")


@dataclass(frozen=True)
class Side:
    """The rows of one direction, and the ``column`` that holds their amounts."""

    label: str
    lines: list[Line]
    column: str = "amount"

    def examples(self) -> list[str]:
        name = f"\u2068{self.label}\u2069"
        title = _("Rows under “%(name)s”: %(count)s") % {"name": name, "count": number(len(self.lines))}
        return [title, *map(self.example, self.lines[:EXAMPLES])]

    def example(self, line: Line) -> str:
        figure = figure_of(line.cell(self.column))
        texts = [number(abs(figure)) if figure else "", *(line.text(name)[:80] for name in DESCRIBING)]
        return f"{place_of('', [line.row])}: {' · '.join(filter(None, texts))}"


@dataclass(frozen=True)
class Direction:
    """The numbers of the rows by which money came in, and of those by which it did not."""

    incoming: set[int]
    outgoing: set[int]


def sides_of(sheet: Sheet, lines: list[Line]) -> list[Side]:
    """By two columns, by the sign or by a word. Empty for a sheet with one direction."""
    if lines and "debit" in sheet.table.names:
        return [
            Side(lines[0].head(name), [line for line in lines if (figure_of(line.cell(name)) or 0) != 0], name)
            for name in ("amount", "debit")
        ]
    keys = {line: search_key(line.text("direction")) for line in lines if line.has("direction")}
    incoming = [line for line, key in keys.items() if words.INCOMING.search(key) and not words.OUTGOING.search(key)]
    outgoing = [line for line, key in keys.items() if words.OUTGOING.search(key) and not words.INCOMING.search(key)]
    figures = {line: figure_of(line.cell("amount")) or 0 for line in lines}
    if (negative := [line for line in lines if figures[line] < 0]) and all(figures[line] <= 0 for line in outgoing):
        positive = [line for line in lines if figures[line] > 0]
        return [Side(_("Positive amounts"), positive), Side(_("Negative amounts"), negative)]
    if not (outgoing or any(map(words.CREDIT.fullmatch, keys.values()))):
        return []
    return [Side(label_of(own), own) for own in (incoming, outgoing)]


def label_of(lines: list[Line]) -> str:
    return _(", ").join(dict.fromkeys(line.text("direction") for line in lines))[:80]


def confirm_direction(sheet: Sheet, checked: Checked, answers: Answers) -> Direction | None:
    """Ask, and make the chosen column the sheet's amount. None for a sheet with one direction."""
    lines = list(lines_of(sheet, Checked(), answers))
    sides = {key: side for key, side in zip((FIRST, SECOND), sides_of(sheet, lines), strict=False) if side.lines}
    if not sides:
        return None
    key = question_key("direction", sheet.name, lines[0].head("amount"))
    answer = answers.values.get(key, "")
    if answer not in sides:
        if answer != NEITHER:
            title = ": ".join(filter(None, [place_of(sheet.name), _("Which rows are money received?")]))
            choices = (*((name, side.label) for name, side in sides.items()), (NEITHER, _("None of these rows")))
            checked.ask(
                Missing(key, title, choices, "\n".join(text for one in sides.values() for text in one.examples()))
            )
        return Direction(set(), {line.row for line in lines})
    chosen = sides[answer]
    checked.note(_("Rows under “%(name)s” are read as money received, as you chose.") % {"name": chosen.label})
    if chosen.column == "debit":
        swapped: dict[str | None, str] = {"amount": "debit", "debit": "amount"}
        sheet.table.names = [swapped.get(name, name) for name in sheet.table.names]
    figures = {line.row: figure_of(line.cell(chosen.column)) or 0 for line in chosen.lines}
    is_negative = answer == SECOND and all(figure < 0 for figure in figures.values())
    incoming = {row for row, figure in figures.items() if figure >= 0 or is_negative}  # the others are corrections
    return Direction(incoming, {line.row for side in sides.values() for line in side.lines} - incoming)
