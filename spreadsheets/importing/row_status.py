"""Whether a row counts: an office's list also holds those who left, and may end with a count or a remark."""

import re
from bisect import bisect_left
from collections import Counter

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from spreadsheets.importing.rows import MOST_ASKED, Line, lines_of
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.reading.cells import says_nothing, unmerged
from spreadsheets.reading.columns import Column, head_key, question_key
from spreadsheets.reading.contents import TEXT
from spreadsheets.reading.extra_rows import LETTER
from spreadsheets.reading.headings import text_of
from spreadsheets.reading.sheets import Sheet, is_telling
from spreadsheets.reading.table import Table

STATUS = Column(
    "status",
    gettext_lazy("Status"),
    ("وضعیت",),
    label=gettext_lazy("Status (whether the row counts)"),
    is_status=True,
    holds=(TEXT,),
)
# For lists in which «وضعیت» usually says how far the work is. It is never guessed, and the wizard applies it.
MATCHED_STATUS = Column("row_status", STATUS.label, holds=(TEXT,))
COUNTS = "import"
SKIPPED = "skip"
SUBHEADING = "subheading"
MOST_LAST_ROWS = 5
FIGURE_OR_LABEL = re.compile(r"[\d:]")
PLAIN_NAME = -1  # stands beside the places of a row's filled cells


def counts_by_status(line: Line, name: str) -> bool:
    """Ask once for each word in the column whether its rows count. False while that is being asked.

    The answer holds for this upload only: a mistaken one would otherwise admit the same rows of every later file.
    """
    if not line.has(name):
        return True
    word = line.text(name)[:80]
    facts = {"head": line.head(name), "word": word}
    key = question_key("status", head_key(word) or word)
    answer = line.answers.values.get(key)
    if answer == SKIPPED:
        line.skip(_("“%(head)s” says “%(word)s”, so the row is left out, as you chose.") % facts)
    elif answer != COUNTS and len(line.checked.missing) < MOST_ASKED:
        title = _("Should the rows with “%(word)s” under “%(head)s” be imported?") % facts
        choices = ((COUNTS, _("Import these rows")), (SKIPPED, _("Leave these rows out")))
        line.checked.ask(Missing(key, title, choices))
    return answer == COUNTS


def find_uncounted_rows(sheet: Sheet, answers: Answers, checked: Checked) -> set[int]:
    """Ask about the words under ``MATCHED_STATUS``, and return the rows that do not count or are still asked about."""
    if MATCHED_STATUS.name not in sheet.table.names:
        return set()
    lines = (line for line in lines_of(sheet, checked, answers) if line.row not in sheet.table.to_skip)
    return {line.row for line in lines if not counts_by_status(line, MATCHED_STATUS.name)}


def counts_by_section(line: Line) -> bool:
    """Ask about the row's subheading, and its sheet if there are several: either may say «انصرافی‌ها».

    False while that is being asked.
    """
    bands = line.sheet.table.bands
    above = bisect_left(bands, (line.row, ""))
    titles = [line.sheet.name] if line.sheet.name and is_telling(line.sheet.name) else []
    titles += [bands[above - 1][1][:80]] if above else []
    answers = []
    for title in titles:
        answer = line.decide(
            "section",
            _("Should the rows under “%(title)s” be imported?") % {"title": title},
            {COUNTS: _("Import these rows"), SKIPPED: _("Leave these rows out")},
            for_all=_("For all sheets and subheadings"),
            about=title,
        )
        if answer == SKIPPED:
            line.skip(_("The rows under “%(title)s” are left out, as you chose.") % {"title": title})
            return False
        answers.append(answer)
    return all(answers)


def find_odd_last_rows(table: Table, name: str) -> set[int]:
    """Return the numbers of the last rows that lack what all the rows above them have.

    That is a value in some column, or a name without a figure or a colon. ``name``: the field of the names.
    """
    numbers = []
    traits = []
    for number, cells in table.rows:
        if table.is_read(cells):
            numbers.append(number)
            traits.append(list_traits(table, cells, name))
    for start in range(max(len(numbers) - MOST_LAST_ROWS, 1), len(numbers)):
        usual = set.intersection(*traits[:start])
        if all(usual - own for own in traits[start:]):
            return set(numbers[start:])
    return set()


def find_lone_gaps(table: Table) -> set[int]:
    """Return the numbers of the rows that alone leave a column blank, such as a place held for somebody unnamed."""
    rows = {number: list_filled(cells) for number, cells in table.rows if table.is_read(cells)}
    times = Counter(place for filled in rows.values() for place in filled)
    usual = {place for place, count in times.items() if count == len(rows) - 1 and count > 1}
    return {number for number, filled in rows.items() if usual - filled}


def leave_out_closing_remarks(sheet: Sheet, name: str, answers: Answers, checked: Checked) -> None:
    """Ask about the odd last rows that have one text, for a list in which a title alone is a record.

    A text outside the column ``name`` continues the record above it, unless it is a label with a value.
    """
    table = sheet.table
    odd = find_odd_last_rows(table, name) | {number for number, cells in table.rows[-1:] if is_label(cells)}
    remarks = set()
    for number, cells in (row for row in table.rows if row[0] in odd):
        texts = [text_of(cells[place]) for place in list_filled(cells)]
        if len(texts) != 1 or not LETTER.search(texts[0]):
            continue
        if not is_label(cells) and says_nothing(unmerged(table.values(cells).get(name))):
            continue
        line = Line(sheet, number, {}, checked, answers)
        answer = line.decide(
            "remark",
            _("“%(text)s” does not look like the other rows. Is it part of the list?") % {"text": texts[0]},
            {COUNTS: _("Import it"), SKIPPED: _("No, it is a remark or a count: leave it out")},
            for_all=_("For all rows that may be remarks"),
        )
        if answer == SKIPPED:
            line.skip(_("You chose to skip it."))
        if answer != COUNTS:
            remarks.add(number)
    table.rows = [row for row in table.rows if row[0] not in remarks]


def is_label(cells: tuple[object, ...]) -> bool:
    return any(":" in text_of(cell) for cell in cells)


def list_filled(cells: tuple[object, ...]) -> set[int]:
    return {place for place, cell in enumerate(cells) if not says_nothing(unmerged(cell))}


def list_traits(table: Table, cells: tuple[object, ...], name: str) -> set[int]:
    filled = list_filled(cells)
    return filled | {PLAIN_NAME} if has_plain_name(table, cells, name) else filled


def has_plain_name(table: Table, cells: tuple[object, ...], name: str) -> bool:
    text = table.values(cells).get(name)
    return isinstance(text, str) and not FIGURE_OR_LABEL.search(text)


def ask_if_record(line: Line, name: str) -> str:
    """Return COUNTS or SKIPPED for a row that may be a remark or a count; '' while that is being asked."""
    text = line.text(name)[:80]
    answer = line.decide(
        "remark",
        _("“%(text)s” does not look like the other rows. Is it a name?") % {"text": text},
        {
            COUNTS: _("Yes, it is a name: import it"),
            SKIPPED: _("No, it is a remark or a count: leave it out"),
            SUBHEADING: _("No, it is a subheading for the rows below it"),
        },
        for_all=_("For all rows that may be remarks"),
    )
    if answer == SUBHEADING:  # a text file has no merged cell to show it
        table = line.sheet.table
        table.bands = sorted([*table.bands, (line.row, text)])
    if answer in (SKIPPED, SUBHEADING):
        line.skip(_("“%(text)s” is not a name, as you said.") % {"text": text})
        return SKIPPED
    return answer


def skip_letterless_name(line: Line, name: str) -> bool:
    """Skip a row whose name has no letter, such as the 0 of an empty formula. Returns whether it was skipped."""
    text = line.quiet().text(name)
    if not line.has(name) or not text or LETTER.search(text):
        return False
    line.skip(_("“%(text)s” is not a name, because it has no letters.") % {"text": text[:80]})
    return True
