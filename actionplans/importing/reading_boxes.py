"""The rows of an import of readings that need something in its preview: an answer, or a note without a number."""

from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.utils.translation import gettext as _

from actionplans.domain.fall_question import FallQuestion
from actionplans.importing.falls import ask_about_falls
from actionplans.importing.progress.offers import Box
from actionplans.models import IndicatorReading
from persian.private_numbers import describe_private_numbers
from spreadsheets.importing.edits import box_name
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Checked

OTHER_FIELDS = 50  # of the form: the wizard's own
Rows = list[tuple[Line, IndicatorReading]]


@dataclass
class ReadingRow:
    """``note``: the box in which a private number is removed."""

    record: IndicatorReading
    question: FallQuestion | None
    note: Box | None = None

    @property
    def is_rejected(self) -> bool:
        return bool(self.question and self.question.rejects_row)

    @property
    def is_open(self) -> bool:
        has_error = any(part.error for part in (self.question, self.note) if part)
        return has_error and not self.is_rejected

    @property
    def field_count(self) -> int:
        return bool(self.note) + (self.question.field_count if self.question else 0)


class ReadingBoxes:
    """``rows``: those with a question or a box."""

    def __init__(self) -> None:
        self.by_record: dict[int, ReadingRow] = {}  # by identity, since an unsaved record has no hash

    @property
    def rows(self) -> list[ReadingRow]:
        return list(self.by_record.values())

    def settle(self, rows: Rows, checked: Checked, edits: dict[str, str]) -> Rows:
        """Apply what was typed and chosen, and return the rows to import."""
        complete = [(line, record) for line, record in rows if record.as_of and record.value is not None]
        questions = ask_about_falls([record for _line, record in complete], edits)
        for (line, record), question in zip(complete, questions, strict=True):
            row = ReadingRow(record, question)
            if describe_private_numbers(record.note):
                row.note = edit_note(record, edits)
            if row.question or row.note:
                self.by_record[id(record)] = row
            if row.is_rejected:
                line.skip(_("You chose to skip it."))
        checked.is_unfinished |= any(row.is_open for row in self.rows)
        if sum(row.field_count for row in self.rows) + OTHER_FIELDS > settings.DATA_UPLOAD_MAX_NUMBER_FIELDS:
            checked.refuse("", 0, "", [_("There are too many texts to check on one page. Upload them in parts.")])
        rejected = {key for key, row in self.by_record.items() if row.is_rejected}
        return [(line, record) for line, record in rows if id(record) not in rejected]

    def show_note(self, record: IndicatorReading) -> str:
        """A note with a box is shown only there, so that editing it does not change the rest of the preview."""
        row = self.by_record.get(id(record))
        return "" if row and row.note else str(record.note)

    def get_answers(self, record: IndicatorReading) -> dict[str, Any]:
        """Return the arguments of ``record_reading`` that follow from the boxes."""
        row = self.by_record.get(id(record))
        typos = row.question.typo_ids if row and row.question else []
        return {"typos": typos, "inherits_note": not (row and row.note)}


def edit_note(record: IndicatorReading, edits: dict[str, str]) -> Box:
    name = box_name("note", record.indicator_id, record.as_of, record.note)
    record.note = edits.get(name, record.note)
    box = Box(name, _("Note"), record.note)
    box.refuse_private_numbers()
    return box
