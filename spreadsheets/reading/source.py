"""The cells of a file's sheets, before any guess about their headings."""

from contextlib import suppress
from dataclasses import dataclass, field

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from spreadsheets.reading.headings import SEARCHED
from spreadsheets.reading.limits import MAX_ROWS
from spreadsheets.reading.table import BOOKS, faults_told, text_grid
from spreadsheets.reading.workbooks import Book, Grid

SPARE_CHARACTERS = 500_000  # of the skipped sheets that travel with the wizard's form


@dataclass
class Source:
    """``names``: the sheets that can be read; a text file has one, named ''. ``unread``: the others, with the reason.

    A sheet that is not in ``grids`` yet is read from ``book``.
    """

    names: list[str]
    grids: dict[str, Grid] = field(default_factory=dict)
    unread: list[tuple[str, str]] = field(default_factory=list)
    book: Book | None = None

    def grid(self, name: str) -> Grid:
        if self.book and name not in self.grids:
            self.grids[name] = self.book.grid(name)
        return self.grids[name]

    def top(self, name: str) -> Grid:
        """The rows in which the headings can be."""
        return self.book.grid(name, SEARCHED + 2) if self.book else Grid(self.grids[name].rows[: SEARCHED + 2])

    def detached(self) -> Source:
        """A copy without the file: the sheets that were read, and those others that are small enough to offer."""
        spare = SPARE_CHARACTERS
        for name in self.names:
            if self.book and name not in self.grids:
                with suppress(ValidationError), faults_told():
                    size = sum(len(str(cell)) + 1 for row in self.book.rows(name) for cell in row)
                    if size <= spare:
                        self.grid(name)
                        spare -= size
        left = [(name, _("Its headings do not match this import.")) for name in self.names if name not in self.grids]
        return Source([name for name in self.names if name in self.grids], self.grids, self.unread + left)


def open_source(content: bytes, most: int = MAX_ROWS) -> Source:
    """``most``: the limit that is named for an oversized sheet. Raises ValidationError for an unreadable file."""
    with faults_told():
        if not content.startswith(BOOKS):
            return Source([""], {"": text_grid(content)})
        book = Book(content)
        unread = [(name, _("The sheet is hidden.")) for name in book.hidden]
        unread += [(name, excess.refusal(most).messages[0]) for name, excess in book.oversized.items()]
        names = [name for name in book.sheets if name not in book.oversized and book.sheet(name).start is not None]
        return Source(names, unread=unread, book=book)
