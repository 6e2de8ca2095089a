"""Pictures that people send: decoded and encoded again, so that nothing hides in them, upright, and not too large.

A photo of more than ``MAX_PIXELS`` is made smaller while it is decoded: it takes no more memory than one of so many.
"""

import io
import struct
from contextlib import suppress

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from PIL import Image, ImageOps, UnidentifiedImageError
from PIL.JpegImagePlugin import JpegImageFile, get_sampling

from persian.digits import localised

PNG, JPEG = "image/png", "image/jpeg"
JPEG_QUALITY = 92  # small print on a photographed paper stays sharp
MAX_PIXELS = 40_000_000
MAX_PHOTO_PIXELS = 200_000_000  # the largest that telephones take
BYTES_PER_PIXEL = 10  # what decoding a photo of MAX_PIXELS takes at its worst
SMALLER = (1, 2, 4, 8)  # what a decoder of JPEG can do at once
SAMPLES = {0: 3, 1: 2, 2: 1.5}  # values a pixel, by how a photo keeps its colours
FIRST_PASS = b"\xff\xda"
BROKEN_MARKS = (SyntaxError, ValueError, TypeError, KeyError, OSError, OverflowError, struct.error)


def reencoded(content: bytes, content_type: str) -> bytes:
    """Only what is picture, upright. ValidationError for too many pixels and for what cannot be decoded."""
    try:
        image = opened_photo(content) if content_type == JPEG else opened_png(content)
        image.load()
        turn_upright(image)
        if content_type == JPEG and image.mode != "RGB":
            image = image.convert("RGB")
        out = io.BytesIO()
        clear = image.info.get("transparency")
        image.info = {} if clear is None else {"transparency": clear}  # no remarks, no marks of the camera
        image.save(out, "JPEG" if content_type == JPEG else "PNG", quality=JPEG_QUALITY)
    except (Image.DecompressionBombWarning, Image.DecompressionBombError) as error:
        raise too_many_pixels() from error
    except (UnidentifiedImageError, *BROKEN_MARKS) as error:
        raise ValidationError(
            _("The image is damaged or incomplete. Open it, save it again and upload the new copy."),
            code="forbidden_type",
        ) from error
    return out.getvalue()


def opened_png(content: bytes) -> Image.Image:
    image = Image.open(io.BytesIO(content), formats=["PNG"])
    if image.width * image.height > MAX_PIXELS:
        raise too_many_pixels()
    return image


def opened_photo(content: bytes) -> Image.Image:
    """Ready to be decoded, in the largest size that memory allows."""
    file = io.BytesIO(content)
    image = JpegImageFile(file)
    pixels = image.width * image.height
    if pixels > MAX_PHOTO_PIXELS:
        text = _("The photo is larger than %(limit)s megapixels. Make it smaller and upload it again.")
        raise refused(text, MAX_PHOTO_PIXELS)
    held = bytes_held(image, content[: file.tell()])
    for times in SMALLER:
        decoded = pixels / times**2
        if decoded <= MAX_PIXELS and held + 4 * decoded <= BYTES_PER_PIXEL * MAX_PIXELS:
            image.draft(None, (image.width // times, image.height // times))
            return image
    text = _(
        "The photo is a progressive JPEG larger than %(limit)s megapixels. Save it as a standard JPEG or make it "
        "smaller, then upload it again."
    )
    raise refused(text, MAX_PIXELS)


def bytes_held(image: JpegImageFile, head: bytes) -> float:
    """What the decoder keeps of the whole photo, however small the result: nothing, unless it comes in several passes.

    ``head`` ends with the mark of the first pass, which says how many of the colours come with it.
    """
    colours = head[head.rfind(FIRST_PASS) + 4]
    if colours == image.layers and not image.info.get("progressive"):
        return 0
    return 2 * image.width * image.height * SAMPLES.get(get_sampling(image), image.layers)


def turn_upright(image: Image.Image) -> None:
    """As the camera's mark says, which is not kept. A broken mark says nothing: the picture stays as it lies."""
    with suppress(*BROKEN_MARKS):
        ImageOps.exif_transpose(image, in_place=True)


def too_many_pixels() -> ValidationError:
    text = _(
        "The image is larger than %(limit)s megapixels. Save it as a JPEG or make it smaller, then upload it again."
    )
    return refused(text, MAX_PIXELS)


def refused(text: str, most: int) -> ValidationError:
    return ValidationError(text, code="too_many_pixels", params={"limit": localised(most // 1_000_000)})
