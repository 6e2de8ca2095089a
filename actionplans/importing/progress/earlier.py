"""What a progress file repeats from an earlier one. People fill in the same sheet again, so each cell counts alone."""

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.domain.report_date import ReportDate
from actionplans.importing.progress.columns import is_lead_sheet
from actionplans.importing.progress.months import month_of, read_lead_months
from actionplans.importing.replacing import describe_withdrawal
from actionplans.importing.stored_texts import REMOVED_BEFORE, read_stored_texts
from actionplans.importing.undo import UndoProgress
from persian.jalali import month_bounds
from spreadsheets.importing.earlier_rows import EarlierRows, Identity
from spreadsheets.importing.rows import Line
from spreadsheets.reading.sheets import Sheet

OF_ONE_MONTH = ("narrative", "fall_reason")  # an obstacle or a note may hold for months
ALREADY_IMPORTED = gettext_lazy("The row has no figure, and its text was imported before.")


@dataclass(frozen=True)
class FileCells:
    """``identities``: of a row's figure and texts as the file has them. ``left_out``: by field, why it starts empty."""

    identities: list[Identity]
    left_out: dict[str, str]


class EarlierCells:
    """``rows``: the year's reports, or its readings. A subject is an activity or an indicator.

    What was typed has no hash, so a file is compared with the stored rows too.
    """

    def __init__(self, date: ReportDate, rows: Any, figure_name: str, text_names: Sequence[str]) -> None:
        self.date = date
        self.rows = rows
        self.subject_field: str = rows.subject_field
        self.figure_name = figure_name
        self.text_names = text_names
        self.imports = EarlierRows(UndoProgress.kind)
        self.starts: dict[int, dt.date | None] = {}

    @cached_property
    def withdrawn(self) -> set[tuple[int, Decimal]]:
        """The subject and figure of each row of the import's days that was entered by mistake."""
        rows = self.rows.filter(as_of__range=self.date.days).withdrawn()
        return set(rows.values_list(self.subject_field, self.figure_name))

    @cached_property
    def texts(self) -> dict[tuple[int, str], bool]:
        """By subject and text, whether the public can still read it on any row."""
        return read_stored_texts(self.rows, self.text_names)

    def find_start(self, sheet: Sheet) -> dt.date | None:
        """Return the first day of the month that a lead's sheet was made for."""
        if id(sheet) not in self.starts:
            months = read_lead_months(sheet, self.date.year) if is_lead_sheet(sheet) else set()
            self.starts[id(sheet)] = month_bounds(*min(months))[0] if months else None
        return self.starts[id(sheet)]

    def identify_figure(self, line: Line, record: Any) -> tuple[Identity, Identity]:
        """As the figure of the import's days, and as a cell of this file. A new sheet for the month makes them one."""
        subject = getattr(record, self.subject_field)
        cell = (self.figure_name, subject.pk, f"{getattr(record, self.figure_name).normalize():f}")
        is_backdated = record.as_of < self.date.day  # to the day of its plan's stop
        return (*cell, record.as_of if is_backdated else self.date.days[0]), (*cell, self.find_start(line.sheet))

    def is_wanted(self, line: Line, record: Any, *, shown: str, is_unchanged: bool) -> bool:
        """False only if the figure was entered before, and the user skips it.

        ``is_unchanged``: a row of another day has it and still counts, so the file is true for this one too.
        """
        subject = getattr(record, self.subject_field)
        figure = getattr(record, self.figure_name)
        name = f"{subject}: {shown}"
        ending = describe_withdrawal(name) if (subject.pk, figure) in self.withdrawn else ""
        of_these_days, of_this_file = self.identify_figure(line, record)
        identities = [of_these_days] if is_unchanged else [of_these_days, of_this_file]
        return self.imports.is_wanted(line, name, *identities, ending=ending)

    def take_cells(self, line: Line, record: Any) -> FileCells:
        """Empty those of the unsaved record's texts that are not to be published again."""
        subject = getattr(record, self.subject_field)
        figure = getattr(record, self.figure_name)
        texts = {name: text for name in self.text_names if (text := getattr(record, name))}
        identities = [self.identify_text(subject, text) for text in texts.values()]
        if figure is not None:
            identities += self.identify_figure(line, record)
        left_out = self.find_left_out(line, subject, texts)
        for name in left_out:
            setattr(record, name, "")
        return FileCells(identities, left_out)

    def find_left_out(self, line: Line, subject: Any, texts: dict[str, str]) -> dict[str, str]:
        """Return, by its field, why a text of the file starts empty."""
        start = self.find_start(line.sheet)
        is_new_sheet = start is not None and month_of(start) == month_of(self.date.day)
        reasons = {}
        for name, text in texts.items():
            is_public = self.texts.get((subject.pk, text))
            was_removed = is_public is False or self.imports.find_day(self.identify_text(subject, text))
            if is_public and name in OF_ONE_MONTH and not is_new_sheet:
                reasons[name] = _("Left out, because an earlier report already says: “%(text)s”") % {"text": text}
            elif was_removed and not is_public:
                reasons[name] = REMOVED_BEFORE % {"text": text}
        return reasons

    def identify_text(self, subject: Any, text: str) -> Identity:
        return (self.figure_name, subject.pk, "text", text)
