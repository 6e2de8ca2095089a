"""Small charts of a few periods, such as years, with every value labelled. A missing value reads “No data”."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from core.charts.bars import Number
from core.charts.plot import Plot, Point, axis_values
from persian.numbers import number

Values = Sequence[Number | None]
Label = Callable[[Number], str]
ROOMY = 4  # periods whose labels all fit side by side on a phone


@dataclass(frozen=True)
class Period:
    """A place on the horizontal axis; ``note`` is a second line, such as “48 firms”."""

    name: str
    note: str = ""


@dataclass(frozen=True)
class Series:
    """One value for each period. ``name`` is written beside the line when the chart has two."""

    values: Values
    name: str = ""


def whole_number(value: Number) -> str:
    return str(number(value, 0))


def line_chart(
    title: str, periods: Sequence[Period], main: Series, context: Series | None = None, *, label: Label = whole_number
) -> SafeString:
    """A line, and optionally a dashed one to compare it with. ``title`` names the unit; gaps interrupt a line."""
    plot, places = _axes(title, periods, [*main.values, *(context.values if context else ())], label)
    if context:
        with plot.group("context"):
            _draw_line(plot, places, context, main, label, "remark")
    with plot.group("main"):
        _draw_line(plot, places, main, context, label, "label")
    _mark_gaps(plot, places, context.values if context and all(v is None for v in main.values) else main.values)
    described = [_describe(one.name or title, periods, one.values, label) for one in (main, context) if one]
    return plot.render(". ".join(described), small=True)


def column_chart(
    title: str, periods: Sequence[Period], values: Values, *, wholes: Values = (), label: Label = whole_number
) -> SafeString:
    """A column for each period; ``wholes`` are drawn in grey behind them, for “42 of 55”."""
    plot, places = _axes(title, periods, [*values, *wholes], label)
    width = min(60 / max(len(periods), 1), 24)
    with plot.group("main"):
        for x, whole in zip(places, wholes, strict=False):
            if whole:
                plot.column(x, width, whole, "whole")
        for x, value in zip(places, values, strict=True):
            if value is not None:
                plot.column(x, width, value)
                plot.text(x, value, label(value), dy=-7, css="label plain")
    _mark_gaps(plot, places, values)
    return plot.render(_describe(title, periods, values, label), small=True)


def _axes(title: str, periods: Sequence[Period], values: Values, label: Label) -> tuple[Plot, list[float]]:
    ticks = axis_values(max((float(value) for value in values if value is not None), default=0))
    plot = Plot(ticks[-1])
    count = len(periods)
    plot.y_axis(title, ticks, label)
    places = [100 * (index + 0.5) / count for index in range(count)]
    every = -(-count // ROOMY)
    for index, (x, period) in enumerate(zip(places, periods, strict=True)):
        if (count - 1 - index) % every == 0:
            plot.text(x, 0, period.name, dy=19, css="period")
            if period.note:
                plot.text(x, 0, period.note, dy=35)
    return plot, places


def _draw_line(plot: Plot, places: list[float], series: Series, other: Series | None, label: Label, css: str) -> None:
    """Labels go on the side away from the other line; where both lines meet, only the main one is labelled."""
    _draw_segments(plot, places, series.values, is_filled=other is None)
    name = series.name if other else ""
    start_together = other is not None and series.values[0] == other.values[0]  # the names then go at the far end
    end = _find_line_end(places, series.values)
    for x, value, is_below in _find_labelled_points(places, series, other, is_main=css != "remark"):
        plot.dot(x, value)
        plot.text(x, value, label(value), dy=18 if is_below else -11, css=css)
        is_place_for_name = x == end or not start_together
        if name and is_place_for_name:
            _draw_name(plot, x, value, name, is_below=is_below, is_at_end=start_together)
            name = ""


def _draw_segments(plot: Plot, places: list[float], values: Values, *, is_filled: bool) -> None:
    """Join neighbouring values. A missing value interrupts the line."""
    pairs = list(zip(places, values, strict=True))
    for _is_gap, run in groupby(pairs, key=lambda pair: pair[1] is None):
        points: list[Point] = [(x, value) for x, value in run if value is not None]
        if len(points) > 1:
            if is_filled:
                plot.area([*points, (points[-1][0], 0), (points[0][0], 0)])
            plot.line(points)


def _find_line_end(places: list[float], values: Values) -> float | None:
    return max((x for x, value in zip(places, values, strict=True) if value is not None), default=None)


def _find_labelled_points(
    places: list[float], series: Series, other: Series | None, *, is_main: bool
) -> Iterator[tuple[float, Number, bool]]:
    """Yield the place and value of each point that gets a label, and whether it lies below the other line."""
    other_values = other.values if other else [None] * len(places)
    for x, value, other_value in zip(places, series.values, other_values, strict=True):
        is_covered = not is_main and value == other_value
        if value is None or is_covered:
            continue
        is_below = other_value is not None and float(value) < float(other_value)
        yield x, value, is_below


def _draw_name(plot: Plot, x: float, value: Number, name: str, *, is_below: bool, is_at_end: bool) -> None:
    dy = 32 if is_below else -28
    if is_at_end:
        plot.text(x, value, name, dx=18, dy=dy, anchor="end", css="remark")
    else:
        plot.text(x, value, name, dx=-18, dy=dy, anchor="start", css="remark")


def _mark_gaps(plot: Plot, places: list[float], values: Values) -> None:
    for x, value in zip(places, values, strict=True):
        if value is None:
            plot.text(x, 0, _("No data") if len(places) <= ROOMY else "—", dy=-10)


def _describe(title: str, periods: Sequence[Period], values: Values, label: Label) -> str:
    pairs = zip(periods, values, strict=True)
    return f"{title}: " + "; ".join(f"{one.name}: {_('No data') if v is None else label(v)}" for one, v in pairs)
