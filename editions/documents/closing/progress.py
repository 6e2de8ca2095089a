"""How the closing report shows progress that is partly or wholly unverified, in each of its formats."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from documents.cells import Cell, figure, quiet
from editions.documents.outputs.report.cells import marks
from editions.documents.outputs.report.results import Block
from editions.domain.closing import figures
from editions.domain.closing.figures import Figure
from editions.domain.closing.latest import with_latest
from editions.domain.headlines import are_unverified, has_headlines, row_headline, row_note, year_headline
from editions.domain.labels import status_label
from editions.domain.progress import display_status
from editions.domain.result_lines import Document
from reports.domain.wording.words import Words

LATEST_SINCE = 5
REPORTED_SINCE = 7


def as_printed(document: Document, format_number: int) -> Document:
    """Return an annual report of any schema with the fields that this format prints."""
    if format_number >= LATEST_SINCE:
        document = with_latest(document)
    if format_number >= REPORTED_SINCE and has_headlines(document):
        # This field selects the rows of schema 12. An earlier report gave no expected figure to be late against.
        plans = [plan | {"headline": {"is_late": False} | plan["headline"]} for plan in document["plans"]]
        document = document | {"plans": plans}
    return document


class Progress:
    def __init__(self, documents: list[Document], format_number: int, words: Words) -> None:
        self.documents = documents
        self.words = words
        self.has_latest = format_number >= LATEST_SINCE
        self.shows_reported = format_number >= REPORTED_SINCE

    def is_unverified(self, *documents: Document) -> bool:
        return self.shows_reported and are_unverified([plan for document in documents for plan in document["plans"]])

    @property
    def includes_unverified(self) -> bool:
        """Whether a column is headed “Including unverified”."""
        plans = [plan for document in self.documents for plan in document["plans"]]
        has_column = self.has_latest and any(figures.plan_latest(plan) is not None for plan in plans)
        return has_column and not self.is_unverified(*self.documents)

    def chart(self) -> tuple[str, Figure]:
        """The title of the summary's chart, and the figure that it draws of each year."""
        if self.is_unverified(*self.documents):
            return _("Reported, not verified (%)"), figures.reported
        return _("Verified (%)"), figures.verified

    def year_lines(self, year_name: Callable[[Document], str]) -> Iterator[str]:
        """A line for each year that a chart of verified progress alone would misstate."""
        for document in self.documents:
            headline = year_headline(document)
            if headline and (headline.latest is not None or self.is_unverified(document)):
                yield f"{year_name(document)}{pgettext('after a name', ': ')}{headline.summary}."

    def status_cells(self, plan: Document, document: Document) -> list[Cell]:
        status = ["s", display_status(plan), status_label(document, display_status(plan))]
        if not has_headlines(document):
            return [status]
        headline = row_headline(plan, document)
        is_marked = self.shows_reported and headline.is_unverified
        return [marks(headline) if is_marked else status, quiet(row_note(headline))]

    def with_year_column(self, block: Block, place: int) -> Block:
        return self._with_column(block, place, map(figures.year_latest, self.documents), self.documents)

    def with_plan_column(self, block: Block, place: int, document: Document) -> Block:
        return self._with_column(block, place, map(figures.plan_latest, document["plans"]), [document])

    def _with_column(self, block: Block, place: int, values: Iterable[Any], documents: list[Document]) -> Block:
        """Insert the column that follows “Verified (%)”. ``documents``: those that the table is about."""
        if not self.has_latest:
            return block

        def widened(row: list[Any], cell: Any) -> list[Any]:
            return [*row[:place], cell, *row[place:]]

        title = _("Reported, not verified (%)") if self.is_unverified(*documents) else _("Including unverified (%)")
        cells = ["" if value is None else figure(self.words.percent(value)) for value in values]
        return block | {
            "head": widened(block["head"], title),
            "widths": widened(block["widths"], block["widths"][place - 1] or 0.4),
            "rows": [widened(row, cell) for row, cell in zip(block["rows"], cells, strict=True)],
            "foot": block["foot"] and widened(block["foot"], ""),
        }
