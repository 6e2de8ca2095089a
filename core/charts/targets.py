"""Columns of values against their targets, one for each period."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.utils.safestring import SafeString

from core.charts.bars import Number
from core.charts.plot import Plot

TALLEST = 86  # percent of the height; the rest is for the target's label
LABEL_HEIGHT = 24
INSIDE_CHARACTERS = 5


@dataclass(frozen=True)
class Column:
    """Without a target, the period was not measured and ``value_text`` says so."""

    period: str
    value: Number | None = None
    target: Number | None = None
    value_text: str = ""
    target_text: str = ""
    remark: str = ""


def target_chart(columns: Sequence[Column], description: str) -> SafeString:
    """Amounts below zero get their labels but no column."""
    largest = max(float(amount or 0) for column in columns for amount in (column.value, column.target))
    scale = TALLEST / largest if largest > 0 else 0
    slot = 100 / len(columns)
    plot = Plot()
    for index, column in enumerate(columns):
        x = slot * (index + 0.5)
        if column.target is None:
            plot.text(x, 0, column.value_text, dy=-9)
        else:
            add_column(plot, column, x, scale)
        plot.text(x, 0, column.period, dy=19, css="period")
        plot.text(x, 0, column.remark, dy=36)
    plot.horizontal(0, 100, 0, "axis")
    return plot.render(description, small=True)


def add_column(plot: Plot, column: Column, x: float, scale: float) -> None:
    """The value is written inside its column where it fits, clear of the target's line; otherwise above."""
    value, target = (max(float(amount or 0), 0) * scale for amount in (column.value, column.target))
    plot.column(x, 18, target, "whole")
    plot.column(x, 18, value)
    plot.horizontal(x - 11, x + 11, target, "goal")
    top = max(value, target)
    lift = 0
    inside = value if value - target >= LABEL_HEIGHT else min(value, target)
    if inside >= LABEL_HEIGHT and len(column.value_text) <= INSIDE_CHARACTERS:
        plot.text(x, inside, column.value_text, dy=21, css="inside")
    elif target - value >= LABEL_HEIGHT:
        plot.text(x, value, column.value_text, dy=-7, css="period")
    else:
        plot.text(x, top, column.value_text, dy=-7, css="period")
        lift = 15
    plot.text(x, top, column.target_text, dy=-7 - lift)
