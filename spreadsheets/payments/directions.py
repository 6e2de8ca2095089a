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
from spreadsheets.payments.wording import Wording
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
        return split_by_column(lines)
    directions = {line: search_key(line.text("direction")) for line in lines if line.has("direction")}
    incoming, outgoing = split_by_word(directions)
    positive, negative = split_by_sign(lines)
    # If a withdrawal has a positive amount, the sign cannot be what tells the directions apart.
    if negative and set(outgoing).isdisjoint(positive):
        return [Side(_("Positive amounts"), positive), Side(_("Negative amounts"), negative)]
    # Even a sheet of nothing but credits is asked about: in an accountant's books they are money paid out.
    if outgoing or any(map(words.CREDIT.fullmatch, directions.values())):
        return [Side(label_of(incoming), incoming), Side(label_of(outgoing), outgoing)]
    return []


def split_by_column(lines: list[Line]) -> list[Side]:
    sides = []
    for column in ("amount", "debit"):
        filled = [line for line in lines if figure_of(line.cell(column))]
        sides.append(Side(lines[0].head(column), filled, column))
    return sides


def split_by_word(directions: dict[Line, str]) -> tuple[list[Line], list[Line]]:
    """Return the incoming and the outgoing rows. A row whose text names both directions is in neither list."""
    incoming = []
    outgoing = []
    for line, text in directions.items():
        says_incoming = words.INCOMING.search(text)
        says_outgoing = words.OUTGOING.search(text)
        if says_incoming and not says_outgoing:
            incoming.append(line)
        elif says_outgoing and not says_incoming:
            outgoing.append(line)
    return incoming, outgoing


def split_by_sign(lines: list[Line]) -> tuple[list[Line], list[Line]]:
    """Return the rows with a positive amount, and those with a negative one."""
    figures = {line: figure_of(line.cell("amount")) or 0 for line in lines}
    positive = [line for line in lines if figures[line] > 0]
    negative = [line for line in lines if figures[line] < 0]
    return positive, negative


def label_of(lines: list[Line]) -> str:
    return _(", ").join(dict.fromkeys(line.text("direction") for line in lines))[:80]


def confirm_direction(sheet: Sheet, checked: Checked, answers: Answers, wording: Wording) -> Direction | None:
    """Ask, and make the chosen column the sheet's amount. None for a sheet with one direction."""
    lines = list(lines_of(sheet, Checked(), answers))
    sides = {key: side for key, side in zip((FIRST, SECOND), sides_of(sheet, lines), strict=False) if side.lines}
    if not sides:
        return None
    key = question_key("direction", sheet.name, lines[0].head("amount"))
    answer = answers.values.get(key, "")
    if answer not in sides:
        if answer != NEITHER:
            checked.ask(build_direction_question(key, sheet, sides, wording))
        return Direction(incoming=set(), outgoing={line.row for line in lines})
    chosen = sides[answer]
    checked.note(wording.direction_note % {"name": chosen.label})
    if chosen.column == "debit":  # an accountant's bank book has the money received under “debit”
        swapped: dict[str | None, str] = {"amount": "debit", "debit": "amount"}
        sheet.table.names = [swapped.get(name, name) for name in sheet.table.names]
    incoming = find_incoming_rows(chosen, may_be_negative=answer == SECOND)
    all_rows = {line.row for side in sides.values() for line in side.lines}
    return Direction(incoming=incoming, outgoing=all_rows - incoming)


def build_direction_question(key: str, sheet: Sheet, sides: dict[str, Side], wording: Wording) -> Missing:
    title = ": ".join(filter(None, [place_of(sheet.name), str(wording.direction_question)]))
    choices = [(answer, side.label) for answer, side in sides.items()]
    choices.append((NEITHER, _("None of these rows")))
    examples = [text for side in sides.values() for text in side.examples()]
    return Missing(key, title, tuple(choices), hint="\n".join(filter(None, [str(wording.direction_hint), *examples])))


def find_incoming_rows(side: Side, *, may_be_negative: bool) -> set[int]:
    """Return a side's row numbers without its corrections, which are the negative amounts.

    If the side ``may_be_negative`` and all its amounts are, the minus only marks the direction, and every row counts.
    """
    figures = {line.row: figure_of(line.cell(side.column)) or 0 for line in side.lines}
    if may_be_negative and all(figure < 0 for figure in figures.values()):
        return set(figures)
    return {row for row, figure in figures.items() if figure >= 0}
