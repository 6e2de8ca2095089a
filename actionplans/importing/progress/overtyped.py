"""A lead types the new figure over “Last reported”, which is only there for reference."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _

from actionplans.importing.progress.columns import LAST_REPORTED, PROGRESS, VALUE, has_own_reference
from actionplans.models import Indicator, IndicatorReading, ProgressEntry
from council.models import ProgramYear
from persian.digits import localised
from persian.text import plain
from spreadsheets.importing.rows import Line

NEW = "new"
OLD = "old"


@dataclass
class Figures:
    """Of one activity or indicator: all that were ever ``recorded``, and the one that counts ``today``."""

    recorded: set[Decimal | None] = field(default_factory=set)
    today: Decimal | None = None
    is_lower_better: bool = False

    def is_progress(self, figure: Decimal) -> bool:
        if self.today is None:
            return True
        return figure < self.today if self.is_lower_better else figure > self.today


# By the title of an activity or indicator, and by its plan's number with its own.
type FiguresByName = dict[tuple[str, ...], Figures]


class Overtyped:
    """A sheet may be weeks old, so any figure that was ever recorded for a row can be its reference.

    Not one of an undone import: it may have come from this very cell.
    """

    def __init__(self, year: ProgramYear) -> None:
        self.year = year

    @cached_property
    def percents(self) -> FiguresByName:
        rows = ProgressEntry.objects.filter(activity__plan__year=self.year)
        grouped = group_figures(rows, "percent", "verifications__percent")
        for figures, percent in pair_with_figures(grouped, rows.counting().with_figure(), "figure"):
            figures.today = percent
        return grouped

    @cached_property
    def values(self) -> FiguresByName:
        rows = IndicatorReading.objects.filter(indicator__plan__year=self.year)
        grouped = group_figures(rows, "value")
        for figures, value, direction in pair_with_figures(grouped, rows.counting(), "value", "indicator__direction"):
            figures.today = value
            figures.is_lower_better = direction == Indicator.Direction.DOWN
        return grouped

    def settle_report(self, line: Line) -> None:
        if has_reference(line):
            settle(line, PROGRESS.name, find_known(line, "activity", self.percents), "activity")

    def settle_reading(self, line: Line) -> None:
        if has_reference(line):
            settle(line, VALUE.name, find_known(line, "indicator", self.values), "indicator")


def has_reference(line: Line) -> bool:
    return line.has(LAST_REPORTED.name) and has_own_reference(line.sheet)


def group_figures(rows: Any, *figure_names: str) -> FiguresByName:
    grouped: FiguresByName = defaultdict(Figures)
    for figures, *recorded in pair_with_figures(grouped, rows.without_undone_imports(), *figure_names):
        figures.recorded.update(recorded)
    return grouped


def pair_with_figures(grouped: FiguresByName, rows: Any, *columns: str) -> Iterator[tuple[Any, ...]]:
    """Yield each row's columns, oldest first, after the ``Figures`` of each name that its subject goes by."""
    subject = [f"{rows.subject_field}__{name}" for name in ("plan__number", "number", "title", "title_en")]
    for plan, number, title, title_en, *values in rows.order_by("as_of", "pk").values_list(*subject, *columns):
        for key in ((str(plan), str(number)), (title,), (title_en,)):
            yield grouped[key], *values


def find_known(line: Line, subject: str, figures: FiguresByName) -> Figures:
    """The lead may have deleted the columns of numbers."""
    quiet = line.quiet()
    numbers = (plain(quiet.text("plan_number")), plain(quiet.text(f"{subject}_number")))
    return figures[numbers if all(numbers) else (quiet.text(subject),)]


def settle(line: Line, column: str, known: Figures, title_column: str) -> None:
    """Ask about a reference that may have been typed, and move it to ``column`` if it is the new figure."""
    quiet = line.quiet()
    figure = quiet.quantity(LAST_REPORTED.name, is_percent=True)[0]
    if figure is not None and figure == quiet.quantity(column, is_percent=True)[0]:
        return
    if figure is None or figure not in known.recorded:
        title = _("“%(subject)s” has %(figure)s under “%(head)s”, which was never reported. Is it the new figure?")
    elif not line.has(column) and known.is_progress(figure):
        # The supervisor cut 60 to 40, and a month later the lead types 60 again.
        title = _("“%(subject)s” has %(figure)s under “%(head)s”, which no longer counts. Is it the new figure?")
    else:
        return
    words = {
        "subject": quiet.text(title_column),
        "figure": localised(quiet.text(LAST_REPORTED.name)[:80]),
        "head": line.head(LAST_REPORTED.name),
    }
    choices = {NEW: _("yes, it is the new figure"), OLD: _("no, ignore it")}
    hint = _("“%(head)s” has %(figure)s.") % {"head": line.head(column), "figure": localised(quiet.text(column)[:80])}
    for_all = _("For all figures under “%(head)s”") % words
    if line.decide("overtyped", title % words, choices, hint if line.has(column) else "", for_all=for_all) == NEW:
        line.cells[column] = line.cells[LAST_REPORTED.name]
