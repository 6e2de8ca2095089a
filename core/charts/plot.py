"""The drawing area of line and column charts. Time runs left to right in both languages, and values start at zero."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from html import escape
from math import ceil, floor, log10

from django.utils.safestring import SafeString

from core.charts.bars import Number

Point = tuple[float, Number]  # percent of the width, value
STRETCHED = '<svg viewBox="0 0 100 100" preserveAspectRatio="none">{}</svg>'


def axis_values(largest: Number) -> list[float]:
    """Round values from zero up to at least ``largest``, in two or three steps; whole numbers from 1 upwards."""
    rough = max(float(largest), 1.0) / 3
    unit = 10.0 ** floor(log10(rough))
    step = max(next(unit * factor for factor in (1, 2, 5, 10) if unit * factor >= rough), 1.0)
    return [step * index for index in range(max(ceil(float(largest) / step), 1) + 1)]


class Plot:
    """Collects SVG elements. Positions are percentages and text is never scaled, so one drawing fits every width.

    ``x`` is a percentage of the width; ``value`` is in the chart's unit, of which ``top`` fills the height. Texts are
    escaped here; CSS classes come from code, never from users.
    """

    def __init__(self, top: Number = 100) -> None:
        self.top = float(top)
        self.elements: list[str] = []

    def y(self, value: Number) -> float:
        return 100 - 100 * float(value) / self.top

    def text(
        self, x: float, value: Number, text: str, *, dx: int = 0, dy: int = 0, anchor: str = "middle", css: str = ""
    ) -> None:
        extra = (f' dx="{dx}"' if dx else "") + (f' class="{css}"' if css else "")
        self.elements.append(
            f'<text x="{x:.4g}%" y="{self.y(value):.4g}%" dy="{dy}" text-anchor="{anchor}"{extra}>'
            f"{escape(str(text))}</text>"
        )

    def y_axis(self, title: str, values: Sequence[float], label: Callable[[float], str]) -> None:
        self.text(0, self.top, title, dx=-38, dy=-22, anchor="start")
        for value in values:
            y = f"{self.y(value):.4g}%"
            self.elements.append(f'<line class="{"rule" if value else "axis"}" x2="100%" y1="{y}" y2="{y}"/>')
            self.text(0, value, label(value), dx=-7, dy=4, anchor="end")

    def vertical(self, x: float, low: Number, high: Number) -> None:
        self.elements.append(
            f'<line class="axis" x1="{x:.4g}%" x2="{x:.4g}%" y1="{self.y(low):.4g}%" y2="{self.y(high):.4g}%"/>'
        )

    def line(self, points: Sequence[Point]) -> None:
        self.elements.append(STRETCHED.format(f'<polyline points="{self._coordinates(points)}"/>'))

    def area(self, points: Sequence[Point], css: str = "area") -> None:
        self.elements.append(STRETCHED.format(f'<polygon class="{css}" points="{self._coordinates(points)}"/>'))

    def dot(self, x: float, value: Number) -> None:
        self.elements.append(f'<circle cx="{x:.4g}%" cy="{self.y(value):.4g}%" r="4.5"/>')

    def column(self, x: float, width: float, value: Number, css: str = "column") -> None:
        y = self.y(value)
        self.elements.append(
            f'<rect class="{css}" x="{x - width / 2:.4g}%" y="{y:.4g}%" width="{width:.4g}%" height="{100 - y:.4g}%"/>'
        )

    @contextmanager
    def group(self, css: str) -> Iterator[None]:
        """Elements of one series: ``main``, ``second`` (amber: reported), ``context`` (dashed), ``former`` (dotted)."""
        self.elements.append(f'<g class="{css}">')
        yield
        self.elements.append("</g>")

    def render(self, description: str, *, small: bool = False) -> SafeString:
        """``description`` is what a screen reader says instead of the drawing."""
        return SafeString(
            f'<div class="plot{" plot--small" if small else ""}">'
            f'<svg role="img" aria-label="{escape(description)}">{"".join(self.elements)}</svg></div>'
        )

    def _coordinates(self, points: Sequence[Point]) -> str:
        return " ".join(f"{x:.1f},{self.y(value):.1f}" for x, value in points)
