"""Horizontal bars. They follow the text direction and are hidden from screen readers: print the figures beside them."""

from collections.abc import Iterable, Sequence
from decimal import Decimal
from fractions import Fraction

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import get_language_bidi

Number = int | float | Decimal | Fraction
MOST_SEGMENTS = 30


def length(value: Number, scale: Number) -> str:
    """``value`` as a percentage of ``scale``, limited to 0 to 100, for an SVG attribute."""
    share = 100 * float(value) / float(scale) if scale else 0
    return f"{round(min(max(share, 0), 100), 1):g}"


def meter(
    value: Number | None,
    *,
    scale: Number = 100,
    pending: Number | None = None,
    target: Number | None = None,
    track: Number | None = None,
    thick: bool = False,
    baseline: Number | None = None,
) -> SafeString:
    """A bar from zero. All amounts share one unit, and ``scale`` fills the width: give a whole list the same one.

    ``pending`` is drawn lighter behind the value, ``target`` as a tick, ``track`` as the grey ground (0 for none).
    ``baseline`` is where the value started; the shorter of the two is drawn in front.
    """
    front = sorted([("baseline", baseline), ("fill", value)], key=lambda layer: -float(layer[1] or 0))
    layers = [("track", scale if track is None else track), ("pending", pending), *front]
    rects = format_html_join(
        "",
        '<rect class="{}" width="{}%" height="100%" rx="2"/>',
        ((name, length(amount, scale)) for name, amount in layers if amount),
    )
    tick = format_html('<line x1="{0}%" x2="{0}%" y1="-25%" y2="125%"/>', length(target, scale)) if target else ""
    return format_html('<svg class="meter{}" aria-hidden="true">{}{}</svg>', " thick" if thick else "", rects, tick)


def segments(parts: Sequence[tuple[str, int]]) -> SafeString:
    """A count by (CSS class, how many): one segment per item, or per class where they would be too thin to see."""
    total = sum(count for _css, count in parts)
    if total <= MOST_SEGMENTS:
        parts = [(css, 1) for css, count in parts for _item in range(count)]
    gap = min(total / 80, 0.4)
    start = 0
    drawn = []
    for css, count in parts:
        if count:
            drawn.append((css, length(start, total - gap), length(count - gap, total - gap)))
        start += count
    rects = format_html_join("", '<rect class="{}" x="{}%" width="{}%" height="100%" rx="2"/>', drawn)
    return format_html('<svg class="meter" aria-hidden="true">{}</svg>', rects)


def stacked_bar(parts: Iterable[tuple[str, Number, str]]) -> SafeString:
    """The parts of a whole, each as (CSS class that sets ``--fill``, amount, label). Narrow parts show no label."""
    shown = [(css, float(amount), label) for css, amount, label in parts if amount]
    total = sum(amount for _css, amount, _label in shown)
    start = 0.0
    drawn = []
    for css, amount, label in shown:
        x = total - start - amount if get_language_bidi() else start
        middle = length(x + amount / 2, total)
        text = label if amount >= total / 8 else ""
        drawn.append((css, length(x, total), length(amount, total), middle, text))
        start += amount
    part = (
        '<g class="{}"><rect x="{}%" width="{}%" height="100%" rx="3"/>'
        '<text x="{}%" y="50%" dy=".35em" text-anchor="middle">{}</text></g>'
    )
    return format_html('<svg class="stack-bar" aria-hidden="true">{}</svg>', format_html_join("", part, drawn))
