"""Horizontal bars. They follow the text direction and are hidden from screen readers: print the figures beside them."""

from collections.abc import Iterable
from decimal import Decimal
from fractions import Fraction

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import get_language_bidi

Number = int | float | Decimal | Fraction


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
) -> SafeString:
    """A bar from zero. All amounts share one unit, and ``scale`` fills the width: give a whole list the same one.

    ``pending`` is drawn lighter behind the value, ``target`` as a tick, ``track`` as the grey ground (0 for none).
    """
    layers = [("track", scale if track is None else track), ("pending", pending), ("fill", value)]
    rects = format_html_join(
        "",
        '<rect class="{}" width="{}%" height="100%" rx="2"/>',
        ((name, length(amount, scale)) for name, amount in layers if amount),
    )
    tick = format_html('<line x1="{0}%" x2="{0}%" y1="-25%" y2="125%"/>', length(target, scale)) if target else ""
    return format_html('<svg class="meter{}" aria-hidden="true">{}{}</svg>', " thick" if thick else "", rects, tick)


def stacked_bar(parts: Iterable[tuple[str, Number, str]]) -> SafeString:
    """The parts of a whole, each as (CSS class that sets ``--fill``, amount, label). Narrow parts show no label."""
    shown = [(css, float(amount), label) for css, amount, label in parts if amount]
    total, start, drawn = sum(amount for _css, amount, _label in shown), 0.0, []
    for css, amount, label in shown:
        x = total - start - amount if get_language_bidi() else start
        middle, text = length(x + amount / 2, total), label if amount >= total / 8 else ""
        drawn.append((css, length(x, total), length(amount, total), middle, text))
        start += amount
    part = (
        '<g class="{}"><rect x="{}%" width="{}%" height="100%" rx="3"/>'
        '<text x="{}%" y="50%" dy=".35em" text-anchor="middle">{}</text></g>'
    )
    return format_html('<svg class="stack-bar" aria-hidden="true">{}</svg>', format_html_join("", part, drawn))
