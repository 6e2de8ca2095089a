"""A lead types the new figure over “Last reported”, which is only there for reference."""

from collections import defaultdict
from decimal import Decimal
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _

from actionplans.importing.progress.columns import LAST_REPORTED, PROGRESS, VALUE, has_own_reference
from actionplans.models import IndicatorReading, ProgressEntry
from council.models import ProgramYear
from persian.digits import localised
from persian.text import plain
from spreadsheets.importing.rows import Line

NEW = "new"
OLD = "old"
# By the title of an activity or indicator, and by its plan's number with its own.
type Figures = dict[tuple[str, ...], set[Decimal | None]]


class Overtyped:
    """A sheet may be weeks old, so any figure that was ever recorded for a row can be its reference.

    Not one of an undone import: it may have come from this very cell.
    """

    def __init__(self, year: ProgramYear) -> None:
        self.year = year

    @cached_property
    def percents(self) -> Figures:
        rows = ProgressEntry.objects.filter(activity__plan__year=self.year)
        return group_figures(rows, "percent", "verifications__percent")

    @cached_property
    def values(self) -> Figures:
        rows = IndicatorReading.objects.filter(indicator__plan__year=self.year)
        return group_figures(rows, "value")

    def settle_report(self, line: Line) -> None:
        if has_reference(line):
            settle(line, PROGRESS.name, find_known(line, "activity", self.percents), "activity")

    def settle_reading(self, line: Line) -> None:
        if has_reference(line):
            settle(line, VALUE.name, find_known(line, "indicator", self.values), "indicator")


def has_reference(line: Line) -> bool:
    return line.has(LAST_REPORTED.name) and has_own_reference(line.sheet)


def group_figures(rows: Any, *figure_names: str) -> Figures:
    subject = [f"{rows.subject_field}__{name}" for name in ("plan__number", "number", "title", "title_en")]
    grouped: Figures = defaultdict(set)
    for plan, number, title, title_en, *figures in rows.without_undone_imports().values_list(*subject, *figure_names):
        for key in ((str(plan), str(number)), (title,), (title_en,)):
            grouped[key].update(figures)
    return grouped


def find_known(line: Line, subject: str, figures: Figures) -> set[Decimal | None]:
    """The lead may have deleted the columns of numbers."""
    quiet = line.quiet()
    numbers = (plain(quiet.text("plan_number")), plain(quiet.text(f"{subject}_number")))
    return figures[numbers if all(numbers) else (quiet.text(subject),)]


def settle(line: Line, column: str, known: set[Decimal | None], title_column: str) -> None:
    """Ask about a reference that the portal cannot have written, and move it to ``column`` if it is the new figure."""
    quiet = line.quiet()
    figure = quiet.quantity(LAST_REPORTED.name, is_percent=True)[0]
    is_reference = figure is not None and figure in known
    is_repeated = figure is not None and figure == quiet.quantity(column, is_percent=True)[0]
    if is_reference or is_repeated:
        return
    words = {
        "subject": quiet.text(title_column),
        "figure": localised(quiet.text(LAST_REPORTED.name)[:80]),
        "head": line.head(LAST_REPORTED.name),
    }
    title = _("“%(subject)s” has %(figure)s under “%(head)s”, which was never reported. Is it the new figure?")
    choices = {NEW: _("yes, it is the new figure"), OLD: _("no, ignore it")}
    hint = _("“%(head)s” has %(figure)s.") % {"head": line.head(column), "figure": localised(quiet.text(column)[:80])}
    for_all = _("For all figures under “%(head)s”") % words
    if line.decide("overtyped", title % words, choices, hint if line.has(column) else "", for_all=for_all) == NEW:
        line.cells[column] = line.cells[LAST_REPORTED.name]
