"""The shades of a cluster's accent colour, for light and dark pages, with their contrast guaranteed."""

import colorsys
import re
from collections.abc import Iterable
from functools import lru_cache

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from persian.direction import left_to_right

HEX_COLOUR = re.compile(r"#[0-9a-f]{6}")
TEXT_CONTRAST = 4.5  # WCAG 2, level AA
STRONG_CONTRAST = 9  # for a shade that is itself the background of tinted text
WHITE = "#ffffff"
# Backgrounds of accent-coloured text, apart from its own tint; as in tokens.css.
LIGHT_BACKGROUNDS = (WHITE, "#f5f7f6", "#eceff0", "#fdf3df", "#e3f2e8", "#fbe9e7")
DARK_BACKGROUNDS = ("#0f1a1c", "#162326", "#202e31", "#352a13", "#173325", "#3a1d19")
STEP = 0.005


def channels(colour: str) -> list[float]:
    return [int(colour[start : start + 2], 16) / 255 for start in (1, 3, 5)]


def luminance(colour: str) -> float:
    red, green, blue = (c / 12.92 if c <= 0.04045 else ((c + 0.055) / 1.055) ** 2.4 for c in channels(colour))
    return float(0.2126 * red + 0.7152 * green + 0.0722 * blue)


def contrast(first: str, second: str) -> float:
    darker, lighter = sorted((luminance(first), luminance(second)))
    return (lighter + 0.05) / (darker + 0.05)


def shade(colour: str, lightness: float, max_saturation: float = 1) -> str:
    """The same hue at another HSL lightness."""
    hue, _lightness, saturation = colorsys.rgb_to_hls(*channels(colour))
    parts = colorsys.hls_to_rgb(hue, lightness, min(saturation, max_saturation))
    return "#" + "".join(f"{round(255 * part):02x}" for part in parts)


def readable(colour: str, backgrounds: Iterable[str], ratio: float = TEXT_CONTRAST) -> str:
    """The nearest shade with this contrast on all the backgrounds, which are either all light or all dark."""
    behind = list(backgrounds)
    step = -STEP if luminance(behind[0]) > luminance("#777777") else STEP
    found = colour
    lightness = colorsys.rgb_to_hls(*channels(colour))[1]
    while min(contrast(found, other) for other in behind) < ratio and 0 <= (lightness := lightness + step) <= 1:
        found = shade(colour, lightness)
    return found


@lru_cache(maxsize=8)
def light_palette(accent: str) -> dict[str, str]:
    """By the names of the custom properties in tokens.css."""
    wash = shade(accent, 0.94, 0.4)
    main = readable(accent, [*LIGHT_BACKGROUNDS, wash])
    deep = readable(accent, [WHITE], STRONG_CONTRAST)
    return {
        "karun": main,
        "karun-ink": deep,
        "karun-wash": wash,
        "head": deep,
        "head-link": readable(shade(accent, 0.87, 0.55), [deep]),
        "head-accent": readable(shade(accent, 0.68, 0.55), [deep]),
        "focus": main,
    }


@lru_cache(maxsize=8)
def dark_palette(accent: str) -> dict[str, str]:
    wash = shade(accent, 0.14, 0.4)
    head = shade(accent, 0.11, 0.4)
    behind = [*DARK_BACKGROUNDS, wash, head]
    main = readable(shade(accent, 0.66, 0.6), behind, 6)
    pale = readable(shade(accent, 0.82, 0.55), behind)
    return {
        "karun": main,
        "karun-ink": pale,
        "karun-wash": wash,
        "head": head,
        "head-link": pale,
        "head-accent": main,
        "focus": pale,
    }


def validate_accent(colour: str) -> None:
    """Refuse a colour too light for links and buttons, and name the nearest one that is dark enough."""
    if not HEX_COLOUR.fullmatch(colour):
        text = _("Enter a colour as # and six hexadecimal digits, such as %(example)s.")
        raise ValidationError(text % {"example": left_to_right("#8a2b3c")}, code="invalid")
    if contrast(colour, WHITE) < TEXT_CONTRAST:
        text = _("This colour is too light for text to be readable. The nearest darker shade is %(shade)s.")
        raise ValidationError(text % {"shade": left_to_right(readable(colour, [WHITE]))}, code="low_contrast")
