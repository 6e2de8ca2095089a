"""Phrases and the card that the findings of the results page share."""

from dataclasses import dataclass
from fractions import Fraction
from functools import cached_property

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from core.charts.bars import Number
from core.charts.trends import Label, Period, Series, Values, column_chart, line_chart, whole_number
from persian.jalali import year_name
from persian.numbers import number, rounded_percent, with_percent_sign


@dataclass(frozen=True)
class Trend:
    """``sign``: 1 for up, -1 for down and 0 for flat, between two years."""

    sign: int
    first: int
    last: int

    @property
    def period(self) -> str:
        if self.last == self.first + 1:
            return _("In %(year)s") % {"year": year_name(self.last)}
        return _("Between %(first)s and %(last)s") % {"first": year_name(self.first), "last": year_name(self.last)}


@dataclass(frozen=True)
class Chart:
    """A card's chart as data, which the page and the printed reports each render."""

    title: str
    periods: list[Period]
    main: Series
    context: Series | None = None
    label: Label = whole_number
    has_columns: bool = False
    wholes: Values = ()

    @property
    def only_value(self) -> str:
        """“49 of 58” or “80” if just one period has a value, so that there is nothing to chart."""
        known = [place for place, value in enumerate(self.main.values) if value is not None]
        if len(known) != 1:
            return ""
        value = str(number(self.main.values[known[0]]))
        if not self.wholes:
            return value
        return _("%(share)s of %(weight)s") % {"share": value, "weight": number(self.wholes[known[0]])}

    def svg(self) -> str:
        if self.has_columns:
            first = next((place for place, value in enumerate(self.main.values) if value is not None), 0)
            return column_chart(self.title, self.periods[first:], self.main.values[first:], wholes=self.wholes[first:])
        return line_chart(self.title, self.periods, self.main, self.context, label=self.label)


@dataclass(frozen=True)
class Card:
    """A chart under its finding.

    ``trend``: what the heading states, if it is a sound comparison. ``longer``: another period's, where it differs.
    ``steps``: each year's name and change, for a figure that has no chart.
    """

    key: str
    topic: str
    heading: str
    note: str = ""
    plot: Chart | None = None
    trend: Trend | None = None
    is_sample: bool = False
    longer: Trend | None = None
    steps: tuple[tuple[str, int | None], ...] = ()

    @property
    def bars(self) -> list[tuple[str, str, Fraction | None, bool]]:
        """For each step: its year, its change in words, the length of its bar in percent, and whether it is a fall."""
        most = max((abs(step or 0) for _year, step in self.steps), default=0) or 1
        return [
            (year, more_or_fewer(step), None if step is None else Fraction(100 * abs(step), most), (step or 0) < 0)
            for year, step in self.steps
        ]

    @cached_property
    def chart(self) -> str:
        """Steps are columns unless one is a fall, which a column from zero cannot show: ``bars`` then does."""
        steps = [step for _year, step in self.steps]
        if steps and all((step or 0) >= 0 for step in steps):
            return column_chart(_("Jobs added"), [Period(year) for year, _step in self.steps], steps)
        return self.plot.svg() if self.plot else ""


def whole_percent(value: Number) -> str:
    return str(with_percent_sign(number(rounded_percent(value, 0), 0)))


def share(part: int, whole: int) -> str:
    return whole_percent(Fraction(100 * part, whole))


def direction(percent: Number) -> int:
    """1, -1, or 0 for a change that rounds to nothing."""
    shown = rounded_percent(abs(percent), 0)
    return 0 if not shown else 1 if percent > 0 else -1


def moved(percent: Number) -> str:
    """“rose 10%”, “fell 31%” or “did not change”."""
    phrases = {1: _("rose %(percent)s"), -1: _("fell %(percent)s"), 0: _("did not change")}
    return phrases[direction(percent)] % {"percent": whole_percent(abs(Fraction(percent)))}


def more_or_fewer(jobs: int | None) -> str:
    if not jobs:
        return _("No data") if jobs is None else _("did not change")
    text = pgettext("jobs", "%(count)s more") if jobs > 0 else pgettext("jobs", "%(count)s fewer")
    return text % {"count": number(abs(jobs))}


def during(first: int, last: int) -> str:
    """When a change happened: “in 2024/25” for one step, otherwise “between 2021/22 and 2024/25”."""
    if last == first + 1:
        return pgettext("period of a change", "in %(year)s") % {"year": year_name(last)}
    return _("between %(first)s and %(last)s") % {"first": year_name(first), "last": year_name(last)}


def firms(count: int) -> str:
    return ngettext("%(count)s firm", "%(count)s firms", count) % {"count": number(count)}


def sentences(*parts: str) -> str:
    return " ".join(part for part in parts if part)
