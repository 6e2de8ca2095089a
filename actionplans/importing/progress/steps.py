"""An activity that takes several rows of a file has one figure of progress."""

from dataclasses import replace
from decimal import Decimal

from django.utils.translation import gettext as _

from actionplans.importing.dates import DATE_COLUMNS
from actionplans.importing.progress.columns import TEXT_COLUMNS
from actionplans.importing.progress.percentages import COLUMN, word_key
from actionplans.importing.rows import PlanRow
from persian.digits import localised
from persian.numbers import DASH
from spreadsheets.importing.rows import Line
from spreadsheets.reading.cells import unmerged


def fold_steps(rows: list[PlanRow]) -> list[PlanRow]:
    """Return one row for each merged activity, and warn of unmerged rows that may be steps."""
    in_year = {row.line for row in rows}
    continued = {line for row in rows for line in row.line.continuations}
    folded, above = [], None
    for row in (row for row in rows if row.line not in continued):
        line = row.line
        line.refuse_merged(COLUMN)
        if line.has("activity"):
            above = replace(row, line=_fold([line, *(one for one in line.continuations if one in in_year)]))
            _warn_of_skipped_figures(above)
        elif above and above.line.sheet is line.sheet and above.plan == row.plan:
            _warn_of_step(line, above.line)
        folded.append(above if above and line.has("activity") else row)
    return folded


def _fold(lines: list[Line]) -> Line:
    """Return the row with the activity's figure, completed with the texts of the others."""
    stated = [line for line in lines if line.has(COLUMN)]
    if len(lines) == 1 or not stated:
        return lines[0]
    if len(set(map(_figure, stated))) > 1:
        text = _("The rows of “%(activity)s” differ in progress (this row: %(figure)s). Enter one figure for the whole "
            "activity, or skip the other rows.")  # fmt: skip
        for line in lines:
            line.cells[COLUMN] = unmerged(line.merged.get(COLUMN, line.cells[COLUMN]))
            line.refuse(COLUMN, text % _describe(line, lines[0]))
    texts = {one.name: [line.text(one.name, one_line=False) for line in lines] for one in TEXT_COLUMNS}
    source = stated[0]
    source.cells = lines[0].cells | {COLUMN: source.cells[COLUMN]}
    source.cells |= {name: "\n".join(dict.fromkeys(filter(None, parts))) for name, parts in texts.items()}
    for line in (line for line in lines if not line.has(COLUMN) and COLUMN not in line.merged):
        _warn_of_step(line, source)
    return source


def _figure(line: Line) -> Decimal | str:
    percent = line.quiet().percent(COLUMN)
    return word_key(line.text(COLUMN)) if percent is None else percent


def _describe(line: Line, activity: Line) -> dict[str, str]:
    return {"activity": activity.text("activity")[:120], "figure": localised(line.text(COLUMN)[:40]) or DASH}


def _warn_of_step(line: Line, activity: Line) -> None:
    if activity.has(COLUMN) and any(map(line.has, {COLUMN, *DATE_COLUMNS} - line.merged.keys())):
        text = _("This may be a step of “%(activity)s”. Check that %(figure)s is the progress of the whole activity.")
        line.warn(text % _describe(activity, activity))


def _warn_of_skipped_figures(row: PlanRow) -> None:
    for skipped in row.skipped:
        if skipped.has(COLUMN) and _figure(skipped) != _figure(row.line):
            text = _("This skipped row gives “%(activity)s” different progress: %(figure)s.")
            row.line.checked.warnings.add(text % _describe(skipped, row.line), skipped.sheet.name, skipped.row)
