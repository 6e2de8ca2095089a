"""The progress chart of schemas 1 to 6: today's drawing, with the table that these reports were published with."""

from dataclasses import replace
from typing import Any

from django.utils.translation import gettext as _

from actionplans.domain.progress.facts import Point
from editions.domain.progress import series
from persian.jalali import month_ends
from persian.numbers import points_between
from reports.domain.wording.month_chart import STYLES, draw, drawn_lines, labels
from reports.domain.wording.words import Words


def early_curve(year: Any, document: dict[str, Any], words: Words) -> dict[str, Any]:
    """For ``reports/curve.html``. It has every stored month, however few have a report."""
    points = list(series(document))
    stores_zero_for_unknown = "expected" not in document["progress"]  # before schema 6
    if stores_zero_for_unknown and not any(point.reported for point in points):
        points = [replace(point, reported=None) for point in points]
    if stores_zero_for_unknown and not any(point.verified for point in points):
        points = [replace(point, verified=None) for point in points]
    lines = drawn_lines(year, points)
    return {
        "labels": labels(lines),
        "svg": draw(year, lines, words),
        "rows": [make_row(year, point, words) for point in points],
        "has_schedule": True,
        "has_verified_column": True,
        "has_variance_column": True,
    }


def make_row(year: Any, point: Point, words: Words) -> dict[str, str]:
    expected = point.planned if point.expected is None else point.expected
    is_named_month = point.day in month_ends(year.year) and not words.is_english
    differs_from_planned = bool(points_between(expected, point.planned))
    return {
        "day": words.month_end(point.day) if is_named_month else words.day(point.day),
        **{kind: words.percent(getattr(point, kind)) for kind in STYLES},
        "variance": "—" if point.verified is None else words.signed(points_between(point.verified, expected)),
        "compared": _("against %(planned)s") % {"planned": words.percent(expected)} if differs_from_planned else "",
    }
