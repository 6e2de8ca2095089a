"""An activity that takes several rows of a file has one figure of progress."""

from collections import defaultdict
from dataclasses import replace
from decimal import Decimal

from django.utils.translation import gettext as _

from actionplans.importing.progress.columns import TEXT_COLUMNS
from actionplans.importing.progress.percentages import COLUMN, word_key
from actionplans.importing.rows import PlanRow
from persian.digits import localised
from persian.numbers import DASH
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line
from spreadsheets.reading.cells import is_merged, unmerged
from spreadsheets.reading.sheets import Sheet

Steps = dict[Line, list[int]]  # by the row with an activity's figure, the numbers of rows that cast doubt on it
WHOLE = "whole"
PARTIAL = "partial"


def fold_steps(sheets: list[Sheet], rows: list[PlanRow]) -> tuple[list[PlanRow], Steps]:
    """Return one row for each merged activity, and the other rows that may be its steps."""
    steps: Steps = defaultdict(list)
    in_year = {row.line for row in rows}
    continued = {line for row in rows for line in row.line.continuations}
    folded = []
    above = None
    for row in (row for row in rows if row.line not in continued):
        line = row.line
        line.refuse_merged(COLUMN)
        if line.has("activity"):
            merged = [line, *(one for one in line.continuations if one in in_year)]
            above = replace(row, line=_fold(merged))
            steps[above.line] += [one.row for one in merged if not one.has(COLUMN) and COLUMN not in one.merged]
            _warn_of_skipped_figures(above)
        elif above and above.line.sheet is line.sheet and above.plan == row.plan:
            steps[above.line].append(line.row)
        folded.append(above if above and line.has("activity") else row)
    for sheet in sheets:
        _add_unread_rows(sheet, folded, steps)
    return folded, steps


def is_whole_activity(line: Line, steps: list[int]) -> bool:
    """Ask whether the figure is the activity's, and not that of one step or the planned one."""
    title = _("Is %(figure)s the actual progress of the whole of “%(activity)s”?") % _describe(line, line)
    choices = {WHOLE: _("yes, import it"), PARTIAL: _("no, it is planned or for one step: skip it")}
    hint = _("These rows may belong to the same activity: %(place)s") % {"place": place_of("", steps)}
    answer = line.decide("steps", title, choices, hint, for_all=_("For all activities with several rows"))
    if answer == PARTIAL:
        line.skip(_("You chose to skip it."))
    return answer == WHOLE


def _fold(lines: list[Line]) -> Line:
    """Return the row with the activity's figure, completed with the texts of the others."""
    stated = [line for line in lines if line.has(COLUMN)]
    if len(lines) == 1 or not stated:
        return lines[0]
    if len(set(map(_figure, stated))) > 1:
        text = _(
            "The rows of “%(activity)s” differ in progress (this row: %(figure)s). Enter one figure for the whole "
            "activity, or skip the other rows."
        )
        for line in lines:
            line.cells[COLUMN] = unmerged(line.merged.get(COLUMN, line.cells[COLUMN]))
            line.refuse(COLUMN, text % _describe(line, lines[0]))
    texts = {one.name: [line.text(one.name, one_line=False) for line in lines] for one in TEXT_COLUMNS}
    source = stated[0]
    source.cells = lines[0].cells | {COLUMN: source.cells[COLUMN]}
    source.cells |= {name: "\n".join(dict.fromkeys(filter(None, parts))) for name, parts in texts.items()}
    return source


def _figure(line: Line) -> Decimal | str:
    percent = line.quiet().percent(COLUMN)
    return word_key(line.text(COLUMN)) if percent is None else percent


def _describe(line: Line, activity: Line) -> dict[str, str]:
    return {"activity": activity.text("activity")[:120], "figure": localised(line.text(COLUMN)[:40]) or DASH}


def _add_unread_rows(sheet: Sheet, rows: list[PlanRow], steps: Steps) -> None:
    """A row that says only “actual”, in an ignored column, suggests that the figure above it is the planned one."""
    activities = {row.line.row: row.line for row in rows if row.line.sheet is sheet and row.line.has("activity")}
    above = None
    for number, cells in sheet.table.rows:
        if sheet.table.is_read(cells):
            above = activities.get(number)
        elif above and not is_merged(sheet.table.values(cells).get(COLUMN)):
            steps[above].append(number)


def _warn_of_skipped_figures(row: PlanRow) -> None:
    for skipped in row.skipped:
        if skipped.has(COLUMN) and _figure(skipped) != _figure(row.line):
            text = _("This skipped row gives “%(activity)s” different progress: %(figure)s.")
            row.line.checked.warnings.add(text % _describe(skipped, row.line), skipped.sheet.name, skipped.row)
