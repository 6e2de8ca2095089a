"""The chart of planned, reported and verified progress through a year, with its labels and its table."""

import datetime as dt
from collections.abc import Sequence
from typing import Any

from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from actionplans.domain.progress.facts import Point
from core.charts import plot
from persian.jalali import month_ends
from persian.numbers import with_percent_sign
from reports.domain.wording.charts import Axis
from reports.domain.wording.words import Words

STYLES = {"verified": "main", "reported": "second", "planned": "context"}
Lines = dict[str, list[plot.Point]]


def month_chart(
    year: Any, series: Sequence[Point], words: Words, *, has_schedule: bool = True
) -> dict[str, Any] | None:
    """For ``reports/curve.html``; None until two months have a report. ``year`` has a year, a start and an end."""
    lines = drawn_lines(year, series, has_schedule=has_schedule)
    if not any(len(points) > 1 for kind, points in lines.items() if kind != "planned"):
        return None
    return {
        "labels": labels(lines),
        "svg": draw(year, lines, words),
        "rows": table(year, series, words),
        "has_schedule": has_schedule,
        "has_verified_column": "verified" in lines,
    }


def small_chart(year: Any, series: Sequence[Point], words: Words, *, has_schedule: bool = True) -> SafeString:
    """Two lines, for years side by side: planned, and verified or else reported."""
    lines = drawn_lines(year, series, has_schedule=has_schedule)
    if "verified" in lines:
        lines.pop("reported", None)
    return draw(year, lines, words, small=True)


def position(year: Any, day: dt.date) -> float:
    return float(100 * Axis(year).share(day))


def drawn_lines(year: Any, series: Sequence[Point], *, has_schedule: bool = True) -> Lines:
    """Reported and verified progress run from their first report to their last; reported only if it differs."""
    lines: Lines = {}
    for kind in STYLES:
        values = ((getattr(point, f"{kind}_up_to", None) or point.day, getattr(point, kind)) for point in series)
        lines[kind] = list({position(year, day): value for day, value in values if value is not None}.items())
    lines["planned"] = [(0, 0), *lines["planned"]] if has_schedule else []
    if lines["reported"] == lines["verified"]:
        del lines["reported"]
    return {kind: points for kind, points in lines.items() if points}


def labels(lines: dict[str, Any]) -> list[tuple[str, str]]:
    """The style and name of each line. No figure: after an amendment, a line's last point is not the headline's."""
    names = {"verified": _("Done and verified"), "reported": _("Reported"), "planned": _("Planned")}
    return [(STYLES[kind], name) for kind, name in names.items() if kind in lines]


def draw(year: Any, lines: Lines, words: Words, *, small: bool = False) -> SafeString:
    chart = plot.Plot()
    chart.y_axis("", (0, 50, 100), lambda value: with_percent_sign(words.figure(value)))
    for month, end in enumerate(month_ends(year.year), 1):
        chart.vertical(position(year, end), -1.5, 0)
        if month % 3 == 0:
            chart.text(position(year, end), 0, words.month_end(end), dy=22, css="month")
    if verified := lines.get("verified"):
        chart.area([*verified, (verified[-1][0], 0), (verified[0][0], 0)])
    for kind, points in reversed(lines.items()):
        with chart.group(STYLES[kind]):
            chart.line(points)
            if kind != "planned":
                chart.dot(*points[-1])
    names = [name for _style, name in labels(lines)]
    return chart.render(". ".join([*names, _("All figures are in the table below the chart.")]), small=small)


def table(year: Any, series: Sequence[Point], words: Words) -> list[dict[str, Any]]:
    """The twelve months, and the day itself if its month has a report."""
    ends = set(month_ends(year.year))
    return [
        {
            "date": point.day,
            "day": words.month_end(point.day) if point.day in ends and not words.is_english else words.day(point.day),
            **{kind: words.percent(getattr(point, kind)) for kind in STYLES},
        }
        for point in series
        if point.day in ends or point.reported is not None
    ]
