"""The geometry of the progress chart that 0.1.0 and 0.2.0 drew, in percent of the width and pixels of the height."""

import datetime as dt
from itertools import pairwise
from pkgutil import resolve_name
from typing import Any

from django.utils.translation import gettext as _

SIDE = 4
TOP = 24
HEIGHT = 275
LABEL_GAP = 18
EDGE = 15
LAST_LABELLED_SHARE = 0.78  # later in the year there is no space for labels


def curve(year: Any, day: dt.date, series: list[Any], month_ends: list[dt.date], words: Any) -> dict[str, Any]:
    axis = resolve_name("reports.domain.wording.charts.Axis")(year, words, inset=SIDE)
    known = [point for point in series if point.verified is not None]
    x = axis.end_of(day)
    verified = line(axis, known, "verified")
    anchor = "start" if x < EDGE else "end" if x > 100 - EDGE else "middle"
    return {
        "planned": line(axis, series, "planned"),
        "reported": line(axis, known, "reported"),
        "verified": verified,
        "area": f"{verified} {axis.end_of(known[-1].day):.1f},100 {axis.at(0):.1f},100" if known else "",
        "dots": [
            coordinates(x=axis.end_of(point.day), reported=height(point.reported), verified=height(point.verified))
            for point in known
            if point.reported or point.verified
        ],
        "grid": [grid_line(axis, value, words) for value in range(0, 101, 25)],
        "months": months(axis, month_ends, words),
        "now": coordinates(x=x) | {"word": words.short_day(day), "anchor": anchor},
        "labels": labels(axis, x, known[-1], words) if known and axis.share(day) <= LAST_LABELLED_SHARE else [],
        "rows": [row(point, month_ends, words) | {"is_day": point.day == day} for point in series],
        "plot_height": HEIGHT,
        "top": TOP,
        "bottom": TOP + HEIGHT,
    }


def coordinates(**values: float) -> dict[str, Any]:
    return {name: resolve_name("reports.domain.wording.words.geometry")(value) for name, value in values.items()}


def height(percent: Any) -> float:
    return TOP + HEIGHT * (1 - float(percent) / 100)


def line(axis: Any, points: list[Any], name: str) -> str:
    placed = [(axis.at(0), 0), *((axis.end_of(point.day), getattr(point, name)) for point in points)]
    return " ".join(f"{x:.1f},{100 - float(value):.1f}" for x, value in placed)


def grid_line(axis: Any, value: int, words: Any) -> dict[str, Any]:
    word = words.figure(value) if value < 100 else _("%(value)s percent") % {"value": words.figure(value)}
    position = coordinates(x=axis.at(0), y=height(value), text_y=height(value) - 5)
    return position | {"word": word, "anchor": "end" if axis.is_rtl else "start"}


def months(axis: Any, month_ends: list[dt.date], words: Any) -> list[dict[str, Any]]:
    return [
        coordinates(x=axis.at(sum(edges) / 2))
        | {"word": words.month(number)[: 3 if words.is_english else None], "narrow": number % 3 == 0}
        for number, edges in enumerate(pairwise([0, *map(axis.share, month_ends)]), 1)
    ]


def labels(axis: Any, x: float, last: Any, words: Any) -> list[dict[str, Any]]:
    reported = height(last.reported) + 4
    verified = height(last.verified) + 4
    half = max(abs(reported - verified), LABEL_GAP) / 2
    middle = min((reported + verified) / 2, TOP + HEIGHT - 6 - half)
    offset = half if last.reported >= last.verified else -half
    x, anchor = (x - 1.5, "end") if axis.is_rtl else (x + 1.5, "start")
    return [
        coordinates(x=x, y=y) | {"kind": kind, "anchor": anchor, "word": text % {"value": words.percent(value)}}
        for kind, y, text, value in (
            ("t-rep", middle - offset, _("Reported %(value)s"), last.reported),
            ("t-ver", middle + offset, _("Verified %(value)s"), last.verified),
        )
    ]


def row(point: Any, month_ends: list[dt.date], words: Any) -> dict[str, Any]:
    return {name: words.percent(getattr(point, name)) for name in ("planned", "reported", "verified")} | {
        "day": words.month(month_ends.index(point.day) + 1) if point.day in month_ends else words.day(point.day),
        "variance": "—" if point.verified is None else words.variance(point.verified, point.planned),
    }
