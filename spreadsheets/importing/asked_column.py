"""A column that the person chooses for each file, because its heading does not say what it holds."""

from django.utils.translation import gettext as _

from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.columns import LETTERED, NUMBERING, PASSED, column_letter, head_key, question_key
from spreadsheets.reading.sheets import SKIP, AskedColumn, Sheet
from spreadsheets.reading.table import Table

SHOWN_VALUES = 4


def answer_key(heads: list[str]) -> str:
    """Sheets with the same headings share the answer."""
    return question_key("column", *(head for head in heads if head and not LETTERED.fullmatch(head)))


def place_asked_column(sheet: Sheet, asked: AskedColumn, answers: Answers, checked: Checked, *, may_skip: bool) -> bool:
    """Apply the answer or ask for it, whatever was guessed or remembered. False if the sheet is to be skipped."""
    table = sheet.table
    key = answer_key(sheet.table.heads)
    _forget_guess(table, asked.name)
    own = [table.columns.own.get(head_key(head)) for head in table.heads]
    is_own_sheet = asked.unless in own and own.count(asked.name) == 1
    answer = answers.values.get(key, str(own.index(asked.name)) if is_own_sheet else "")
    if answer == SKIP and may_skip:
        checked.skipped.add(_("You chose to skip it."), sheet.name)
        return False
    numbering = set(map(head_key, NUMBERING))
    offered = {
        str(place): name
        for place, (head, name) in enumerate(zip(table.heads, table.names, strict=True))
        if head and head_key(head) not in numbering and name in (None, PASSED, *asked.may_replace)
    }
    if answer in offered:
        table.names[int(answer)] = asked.name
        table.placement.outranked.pop(int(answer), None)
        return True
    choices = [(place, _label(table, int(place))) for place in offered]
    choices += [(SKIP, _("None: skip this sheet"))] if may_skip else []
    if not choices:
        checked.ask(Missing(asked.name, table.columns.title(asked.name), is_column=True))
        return True
    title = f"{sheet.name}: {asked.question}" if may_skip else asked.question
    checked.ask(Missing(key, title, tuple(choices), asked.hint, said=choices[0][0] if len(offered) == 1 else ""))
    return True


def _forget_guess(table: Table, name: str) -> None:
    placement = table.placement
    placement.rivals = {key: rivals for key, rivals in placement.rivals.items() if rivals[0] != name}
    placement.outranked = {lost: won for lost, won in placement.outranked.items() if table.names[won] != name}
    table.names[:] = [PASSED if found == name else found for found in table.names]


def _label(table: Table, place: int) -> str:
    values = [cell_text(cell)[:20] for cell in table.column(place)[:SHOWN_VALUES]]
    head = table.heads[place]
    title = head if table.heads.count(head) == 1 else f"{head} [{column_letter(place)}]"
    return f"{title}: {_(', ').join(values) or '—'}"
