"""A lead types the new figure over “Last reported”, which is only there for reference."""

from collections import defaultdict
from decimal import Decimal
from functools import cached_property

from django.utils.translation import gettext as _

from actionplans.importing.progress.columns import LAST_REPORTED, PROGRESS, VALUE, has_own_reference
from actionplans.models import IndicatorReading, ProgressEntry
from council.models import ProgramYear
from persian.text import plain
from spreadsheets.importing.rows import Line

NEW = "new"
OLD = "old"
ANY_ROW = ("", "")
type Figures = dict[tuple[str, str], set[Decimal | None]]  # by the numbers of a plan and its activity or indicator


class Overtyped:
    """A sheet may be weeks old, so any figure that was ever recorded for a row can be its reference."""

    def __init__(self, year: ProgramYear) -> None:
        self.year = year

    @cached_property
    def percents(self) -> Figures:
        rows = ProgressEntry.objects.filter(activity__plan__year=self.year)
        columns = ("activity__plan__number", "activity__number", "percent", "verifications__percent")
        return group_figures(list(rows.values_list(*columns)))

    @cached_property
    def values(self) -> Figures:
        rows = IndicatorReading.objects.filter(indicator__plan__year=self.year)
        return group_figures(list(rows.values_list("indicator__plan__number", "indicator__number", "value")))

    def settle_report(self, line: Line) -> None:
        if has_reference(line):
            settle(line, PROGRESS.name, find_known(line, "activity_number", self.percents), "activity")

    def settle_reading(self, line: Line) -> None:
        if has_reference(line):
            settle(line, VALUE.name, find_known(line, "indicator_number", self.values), "indicator")


def has_reference(line: Line) -> bool:
    return line.has(LAST_REPORTED.name) and has_own_reference(line.sheet)


def group_figures(rows: list[tuple[int, int, *tuple[Decimal | None, ...]]]) -> Figures:
    grouped: Figures = defaultdict(set)
    for plan, number, *figures in rows:
        grouped[str(plan), str(number)].update(figures)
        grouped[ANY_ROW].update(figures)
    return grouped


def find_known(line: Line, number_column: str, figures: Figures) -> set[Decimal | None]:
    """A row whose numbers were deleted is compared with the whole year."""
    quiet = line.quiet()
    numbers = (plain(quiet.text("plan_number")), plain(quiet.text(number_column)))
    return figures[numbers if all(numbers) else ANY_ROW]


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
        "figure": quiet.text(LAST_REPORTED.name)[:80],
        "head": line.head(LAST_REPORTED.name),
    }
    title = _("“%(subject)s” has %(figure)s under “%(head)s”, which was never reported. Is it the new figure?")
    choices = {NEW: _("yes, it is the new figure"), OLD: _("no, ignore it")}
    hint = _("“%(head)s” has %(figure)s.") % {"head": line.head(column), "figure": quiet.text(column)[:80]}
    for_all = _("For all figures under “%(head)s”") % words
    if line.decide("overtyped", title % words, choices, hint if line.has(column) else "", for_all=for_all) == NEW:
        line.cells[column] = line.cells[LAST_REPORTED.name]
