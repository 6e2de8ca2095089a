"""Rows that a spreadsheet hides or crosses out. Either may mean that they do not count, so both are asked about."""

from django.utils.translation import gettext as _

from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.reading.columns import PASSED, question_key
from spreadsheets.reading.headings import text_of
from spreadsheets.reading.sheets import Sheet

INCLUDE = "include"
OMIT = "omit"


def leave_out_hidden(sheet: Sheet, answers: Answers, checked: Checked) -> None:
    table = sheet.table
    hidden = set(sheet.table.hidden_rows)
    if not hidden:
        return
    key = question_key("hidden", sheet.name)
    answer = answers.values.get(key)
    if answer == OMIT:
        checked.skipped.add(_("Hidden or filtered out in the file."), sheet.name, *hidden)
        table.rows = [row for row in table.rows if row[0] not in hidden]
    elif answer == INCLUDE:
        checked.row_notes.add(_("Hidden or filtered out in the file, but will still be imported."), sheet.name, *hidden)
    else:
        choices = ((OMIT, _("Import only the visible rows")), (INCLUDE, _("Import the hidden rows too")))
        title = _("Some rows are hidden or filtered out. Should they be imported?")
        checked.ask(Missing(key, title, choices, place_of(sheet.name, hidden)))


def find_cancelled_rows(sheet: Sheet, answers: Answers, checked: Checked) -> set[int]:
    """Ask about each row with a crossed-out value, and return those to leave out. It may only be finished."""
    table = sheet.table
    imported = {place for place, name in enumerate(table.names) if name != PASSED}
    cancelled = set()
    for number, cells in table.rows:
        places = [at for at in table.crossed_out.get(number, ()) if at in imported and at < len(cells)]
        texts = list(filter(None, (text_of(cells[at]) for at in places)))
        if not texts or number in table.to_skip:
            continue
        line = Line(sheet, number, {}, checked, answers)
        answer = line.decide(
            "crossed",
            _("“%(text)s” is crossed out. Should the row be imported?") % {"text": texts[0]},
            {INCLUDE: _("Import it"), OMIT: _("Skip it")},
            for_all=_("For all rows that are crossed out"),
        )
        if answer == OMIT:
            line.skip(_("Crossed out in the file."))
            cancelled.add(number)
    return cancelled
