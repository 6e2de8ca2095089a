"""Conversion of decoded images."""

lazy from PIL import Image

LEVELS = range(2**16)


def to_rgba(image: Image.Image) -> Image.Image:
    """Pillow's own conversion clips 16-bit grey at 255, which turns nearly every pixel white."""
    if not image.mode.startswith("I"):
        return image.convert("RGBA")
    wide = image.convert("I")
    transparent = image.info.get("transparency")
    grey = wide.point([level >> 8 for level in LEVELS], "L")
    alpha = wide.point([0 if level == transparent else 255 for level in LEVELS], "L")
    result = Image.merge("RGBA", (grey, grey, grey, alpha))
    result.info = {}
    return result
