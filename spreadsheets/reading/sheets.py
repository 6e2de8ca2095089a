"""Read a workbook whose sheets hold different lists, such as plans on one and their activities on another."""

import re
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from spreadsheets.reading.columns import PASSED, Column, Columns, Placement, head_key
from spreadsheets.reading.headings import SEARCHED, find_headings
from spreadsheets.reading.limits import MAX_ROWS, too_many_rows
from spreadsheets.reading.table import BOOKS, Table, faults_told, nothing, table_of, text_grid
from spreadsheets.reading.workbooks import Book, Grid


@dataclass(frozen=True)
class Grouping:
    """What a band, a title or a sheet's name can say for the rows below it, such as their plan.

    ``columns``: those by which a row says it itself. ``label`` matches a text that clearly names a group; its group
    ``name`` is what the rows inherit.
    """

    columns: tuple[str, ...]
    label: re.Pattern[str]


@dataclass(frozen=True)
class Kind:
    """One of the lists that a file may hold. It is known by its required columns.

    Kinds of one ``subject`` are ways to write the same. ``before``: a column, and what ambiguous headings mean that
    come before it, by their key: «برنامه، وزن، فعالیت، وزن» has two weights. ``refine(table, names)`` corrects the
    fields that the headings suggest, by the other columns and by what the cells hold.
    """

    name: str
    title: Any
    columns: tuple[Column, ...]
    subject: str = ""
    before: tuple[str, dict[str, str]] | None = None
    grouping: Grouping | None = None
    refine: Callable[[Table, list[str | None]], list[str | None]] | None = None

    @property
    def about(self) -> str:
        return self.subject or self.name

    def arranged(
        self,
        heads: list[str],
        columns: Columns,
        answers: Mapping[str, str] | None = None,
        empty: Collection[int] = (),
        table: Table | None = None,
    ) -> Placement:
        """Map headings to columns. The user's matches apply in any position."""
        names = columns.candidates(heads)
        if self.before and self.before[0] in names:
            for place, head in enumerate(heads[: names.index(self.before[0])]):
                other = self.before[1].get(head_key(re.sub(r"\(.*?\)|[%٪]", "", head)))
                if other and other not in names and head_key(head) not in columns.matched:
                    names[place] = other
        if self.refine and table:
            refined = zip(heads, names, self.refine(table, names), strict=True)
            names = [name if head_key(head) in columns.matched else better for head, name, better in refined]
        return columns.arranged(heads, names, answers, empty)


@dataclass
class Sheet:
    """``kind``: the name of the list on it; ``name``: what the sheet is called, '' for a text file.

    ``is_doubtful``: it only resembles the main sheet, so the person is asked. ``unread``: on a file's first sheet, the
    sheets that were not read, with the reason. ``groups``: by row, the group that it inherits. ``title``: its name,
    also where messages leave that out.
    """

    kind: str
    name: str
    table: Table
    is_doubtful: bool = False
    unread: list[tuple[str, str]] = field(default_factory=list)
    groups: dict[int, str] = field(default_factory=dict)
    title: str = ""


@dataclass
class Found:
    """A sheet as one kind of list understands it. ``names``: the fields that its headings name."""

    kind: Kind
    columns: Columns
    name: str
    width: int
    names: set[str]

    @property
    def worth(self) -> tuple[bool, int, int]:
        """Whether all required columns are there, how many are known, and how many had to be."""
        required = {column.name for column in self.kind.columns if column.is_required}
        return bool(self.names) and required <= self.names, len(self.names), len(required)

    def means_the_same(self, other: "Found") -> bool:
        """The same fields, give or take a few optional ones."""
        shared = len(self.names & other.names)
        is_close = shared >= 3 and shared * 3 >= len(self.names | other.names) * 2
        return self.kind is other.kind and (self.names == other.names or is_close)


Matched = dict[str, dict[str, str]]


def read_sheets(
    content: bytes, kinds: Sequence[Kind], matched: Matched | None = None, most: int = MAX_ROWS
) -> list[Sheet]:
    """Each sheet that holds one of these lists, in the order of the file; never none.

    Where no sheet has all that a kind requires, the best one is given with its twins, for a person to match the
    columns. ``matched``: by kind what ``Columns`` takes. ``most``: the limit that is named for a skipped sheet.
    Raises ValidationError as ``read_table`` does.
    """
    known = [(kind, Columns(kind.columns, (matched or {}).get(kind.name))) for kind in kinds]
    with faults_told():
        if content.startswith(BOOKS):
            return book_sheets(Book(content), known, most)
        grid = text_grid(content)
        found = best_kind("", grid, known)
        return [Sheet(found.kind.name, "", table_of(grid, found.columns))]


def book_sheets(book: Book, known: list[tuple[Kind, Columns]], most: int = MAX_ROWS) -> list[Sheet]:
    found = [best_kind(name, book.grid(name, SEARCHED), known) for name in book.sheets if name not in book.oversized]
    found = [one for one in found if one.width or book.sheet(one.name).start is not None]
    if book.oversized and not any(one.worth[0] and len(one.names) > 1 for one in found):
        raise too_many_rows()
    unread = [(name, _("The sheet is hidden.")) for name in book.hidden]
    unread += [(name, too_many_rows(most).messages[0]) for name in book.oversized]
    sheets, refusal, taken = [], nothing(), chosen(found)
    for one in found:
        if one.name not in taken:
            unread.append((one.name, _("Its headings do not match this import.")))
            continue
        try:
            sheets.append(Sheet(one.kind.name, one.name, table_of(book.grid(one.name), one.columns), taken[one.name]))
        except ValidationError as error:
            if error.code != "empty":
                raise
            refusal = error  # such as a sheet of the blank file that nobody filled
            unread.append((one.name, error.messages[0]))
    if not sheets:
        raise refusal
    sheets[0].unread = unread
    return sheets


def best_kind(name: str, grid: Grid, known: list[tuple[Kind, Columns]]) -> Found:
    """The kind that best fits the sheet; the first wins a tie."""
    found = []
    for kind, columns in known:
        heads = find_headings(grid.rows[: SEARCHED + 2], columns).texts
        placement = kind.arranged(heads, columns)
        names = {name for name in placement.names if name and name != PASSED}
        found.append(Found(kind, columns, name, len(heads), names | {one for one, _at in placement.rivals.values()}))
    return max(found, key=lambda one: one.worth)


def chosen(found: list[Found]) -> dict[str, bool]:
    """By name, the sheets to read and whether each is doubtful: the best of each subject, and those like it."""
    if not found:
        raise nothing()
    ranked = sorted(found, key=lambda one: (one.worth, one.width), reverse=True)
    best = {one.kind.about: one for one in reversed(ranked) if one.worth[0]} or {ranked[0].kind.about: ranked[0]}
    taken = {}
    for one in found:
        main = best.get(one.kind.about)
        if main and (one is main or (one.worth[0] == main.worth[0] and one.names and one.means_the_same(main))):
            taken[one.name] = False
        elif main and one.kind is main.kind and one.worth[0] and len(one.names) > 1:
            taken[one.name] = True
    return taken
