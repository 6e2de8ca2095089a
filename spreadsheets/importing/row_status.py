"""Whether a row counts: an office's list also holds those who left, and may end with a count or a remark."""

import re
from bisect import bisect_left

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from spreadsheets.importing.inspection import is_telling
from spreadsheets.importing.rows import MOST_ASKED, Line
from spreadsheets.importing.spec import Missing
from spreadsheets.reading.cells import says_nothing, unmerged
from spreadsheets.reading.columns import Column, head_key, question_key
from spreadsheets.reading.contents import TEXT
from spreadsheets.reading.extra_rows import LETTER
from spreadsheets.reading.table import Table

STATUS = Column(
    "status",
    gettext_lazy("Status"),
    ("وضعیت",),
    label=gettext_lazy("Status (whether the row counts)"),
    is_status=True,
    holds=(TEXT,),
)
COUNTS = "import"
SKIPPED = "skip"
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


def list_traits(table: Table, cells: tuple[object, ...], name: str) -> set[int]:
    filled = {place for place, cell in enumerate(cells) if not says_nothing(unmerged(cell))}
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
        {COUNTS: _("Yes, it is a name: import it"), SKIPPED: _("No, it is a remark or a count: leave it out")},
        for_all=_("For all rows that may be remarks"),
    )
    if answer == SKIPPED:
        line.skip(_("“%(text)s” is not a name, as you said.") % {"text": text})
    return answer


def skip_letterless_name(line: Line, name: str) -> bool:
    """Skip a row whose name has no letter, such as the 0 of an empty formula. Returns whether it was skipped."""
    text = line.quiet().text(name)
    if not line.has(name) or not text or LETTER.search(text):
        return False
    line.skip(_("“%(text)s” is not a name, because it has no letters.") % {"text": text[:80]})
    return True
