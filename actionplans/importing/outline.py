"""Which rows of a sheet are steps of another: by their numbers, a column of levels, or the sheet's row groups."""

import re
from dataclasses import dataclass, field
from itertools import pairwise

from django.utils.translation import gettext as _

from persian.text import plain
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.reading.cells import Fault, cell_text
from spreadsheets.reading.columns import NUMBERING, PASSED, head_key, question_key
from spreadsheets.reading.sheets import Sheet
from spreadsheets.reading.table import Table

NUMBER = re.compile(r"(\d{1,3}(?: ?[-–./٫_] ?\d{1,3}){0,7})[-.)]?")
NUMBERED_TITLE = re.compile(rf"{NUMBER.pattern} ?[^\W\d].*")
NUMBER_HEADING = re.compile("|".join([*map(head_key, NUMBERING), "کد|شماره|.*(?:wbs|ساختارشکست).*|outlinenumber"]))
LEVEL_HEADING = re.compile("سطح(?:فعالیت|wbs|(?:ساختار)?شکست(?:کار)?)?|(?:outline|wbs|task)?level")
SUMMARIES = "summaries"
PLAIN = "plain"
TOTAL = "total"
PLAN = "plan"
Numbers = dict[int, tuple[int, ...]]


@dataclass
class Outline:
    """By row. ``plans``: the rows that are plans, each with its number if it has one. ``totals``: those above them."""

    parents: dict[int, int] = field(default_factory=dict)
    plans: dict[int, int | None] = field(default_factory=dict)
    totals: set[int] = field(default_factory=set)


def read_outline(sheet: Sheet, checked: Checked, answers: Answers) -> Outline:
    """A single root above two further levels is either one plan or the whole programme, so this is asked."""
    outline = _stated_outline(sheet, checked, answers)
    children = {row for row, parent in outline.parents.items() if parent in outline.plans}
    if len(outline.plans) != 1 or children.isdisjoint(outline.parents.values()):
        return outline
    key = question_key("root", sheet.name)
    choices = {TOTAL: _("The total: the rows one level below it are the plans"), PLAN: _("One action plan")}
    if answers.values.get(key) not in choices:
        title = _("All rows come under one row. What is that row?")
        checked.ask(Missing(key, title, tuple(choices.items()), place_of(sheet.name, outline.plans)))
    if answers.values.get(key) == PLAN:
        return outline
    return Outline(outline.parents, dict.fromkeys(children), {*outline.totals, *outline.plans})


def _stated_outline(sheet: Sheet, checked: Checked, answers: Answers) -> Outline:
    table = sheet.table
    if "activity" not in table.names or sheet.kind == "outline":
        return Outline()
    heads = list(map(head_key, table.heads))
    for place, head in enumerate(heads):
        if NUMBER_HEADING.fullmatch(head) or table.names[place] == "activity_number" or is_numbering(table, place):
            numbers = _numbers(table, place, NUMBER)
            if any(len(number) > 1 for number in numbers.values()):
                return _by_numbers(numbers, has_plans="plan_title" not in table.names)
    has_plans = not (sheet.groups or {"plan_title", "plan_number"} & set(table.names))
    for place in (place for place, head in enumerate(heads) if LEVEL_HEADING.fullmatch(head)):
        levels = {row: number[0] for row, number in _numbers(table, place, NUMBER).items()}
        if _is_outline(list(levels.values())):
            return _by_levels(levels, has_plans=has_plans)
    titled = _by_numbers(_numbers(table, table.names.index("activity"), NUMBERED_TITLE), has_plans=has_plans)
    if titled.parents:
        return titled
    levels = {row: table.levels.get(row, 0) + 1 for row, _cells in table.rows}
    if _is_outline(list(levels.values())) and _has_group_summaries(sheet, checked, answers):
        return _by_levels(levels, has_plans=has_plans)
    return Outline()


def is_numbering(table: Table, place: int) -> bool:
    """Whether the first column has no field and runs 1, 1-1 and so on, under whatever heading."""
    if place > table.first_place or table.names[place] not in (None, PASSED):
        return False
    numbers = list(_numbers(table, place, NUMBER).values())
    return numbers[:2] == [(1,), (1, 1)] and len(numbers) == len(table.column(place))


def _numbers(table: Table, place: int, form: re.Pattern[str]) -> Numbers:
    """“1.2.0” is (1, 2)."""
    cells = {row: cells[place] for row, cells in table.rows if place < len(cells)}
    found = {row: form.fullmatch(plain(cell_text(cell))) for row, cell in cells.items() if not isinstance(cell, Fault)}
    texts = {row: re.sub(r"(?:\D+0+)+\Z", "", match[1]) for row, match in found.items() if match}
    return {row: tuple(map(int, re.findall(r"\d+", text))) for row, text in texts.items()}


def _by_numbers(numbers: Numbers, *, has_plans: bool) -> Outline:
    """A step extends its parent's number; at the front, if it was typed from right to left."""
    outline = Outline()
    above: list[int] = []
    for row, number in numbers.items():
        while above and not _extends(number, numbers[above[-1]]):
            above.pop()
        if above:
            outline.parents[row] = above[-1]
        elif number == (0,):
            outline.totals.add(row)
        elif has_plans and len(number) == 1:
            outline.plans[row] = number[0]
        above.append(row)
    return outline


def _extends(number: tuple[int, ...], parent: tuple[int, ...]) -> bool:
    return len(number) > len(parent) and parent in (number[: len(parent)], number[-len(parent) :])


def _is_outline(levels: list[int]) -> bool:
    """Unlike a column of priorities, it starts at the top and descends one level at a time."""
    return len(set(levels)) > 1 and levels[0] == min(levels) and all(low <= high + 1 for high, low in pairwise(levels))


def _by_levels(levels: dict[int, int], *, has_plans: bool) -> Outline:
    """A single row of level 0 above two further levels is the whole project, as planning software exports it."""
    has_total = list(levels.values()).count(0) == 1 and max(levels.values()) > 1
    outline = Outline(totals={next(iter(levels))} if has_total else set())
    above: list[int] = []
    for row in list(levels)[has_total:]:
        while above and levels[above[-1]] >= levels[row]:
            above.pop()
        if above:
            outline.parents[row] = above[-1]
        elif has_plans:
            outline.plans[row] = None
        above.append(row)
    return outline


def _has_group_summaries(sheet: Sheet, checked: Checked, answers: Answers) -> bool:
    """People also group rows just to fold them away, so this is asked."""
    key = question_key("groups", sheet.name)
    choices = {SUMMARIES: _("A summary of the rows in the group"), PLAIN: _("An activity like the others")}
    if answers.values.get(key) not in choices:
        title = _("Some rows are grouped. What is the row above each group?")
        checked.ask(Missing(key, title, tuple(choices.items()), place_of(sheet.name, sheet.table.levels)))
    return answers.values.get(key) != PLAIN
