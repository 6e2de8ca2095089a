"""Re-encode uploaded images to strip hidden data, fix their orientation and limit their size.

Photos above ``MAX_PIXELS`` are scaled down during decoding, which bounds memory.
"""

import io
import re
import struct
from contextlib import suppress

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from PIL import Image, ImageOps, UnidentifiedImageError
from PIL.JpegImagePlugin import JpegImageFile, get_sampling

from persian.digits import localised

PNG = "image/png"
JPEG = "image/jpeg"
JPEG_QUALITY = 92  # small print on a photographed paper stays sharp
MAX_PIXELS = 40_000_000
MAX_PHOTO_PIXELS = 200_000_000  # the largest that telephones take
BYTES_PER_PIXEL = 10  # worst case for decoding a photo of MAX_PIXELS
SMALLER = (1, 2, 4, 8)  # scale factors that JPEG decoders support
SAMPLES = {0: 3, 1: 2, 2: 1.5}  # samples per pixel, by chroma subsampling
FIRST_PASS = b"\xff\xda"
END_OF_IMAGE = b"\xff\xd9"
MARKER = re.compile(rb"\xff[\xc0-\xcf\xd9-\xfe]")  # the end, and those that begin a segment
MAX_SCANS = 32  # each is a pass over the whole picture; a progressive JPEG has 10, or 18 in CMYK
MAX_SEGMENTS = 10_000  # metadata takes one for every 64 kB
BROKEN_MARKS = (SyntaxError, ValueError, TypeError, LookupError, OSError, OverflowError, struct.error)

Image.MAX_IMAGE_PIXELS = MAX_PHOTO_PIXELS  # Pillow's default would refuse the largest photos before they are scaled


def reencoded(content: bytes, content_type: str) -> bytes:
    """The upright image without metadata. Raises ValidationError if it is too large or corrupt."""
    try:
        image = opened_photo(content) if content_type == JPEG else opened_png(content)
        image.load()
        turn_upright(image)
        if content_type == JPEG and image.mode != "RGB":
            image = image.convert("RGB")
        out = io.BytesIO()
        clear = image.info.get("transparency")
        image.info = {} if clear is None else {"transparency": clear}  # drop comments and EXIF
        image.save(out, "JPEG" if content_type == JPEG else "PNG", quality=JPEG_QUALITY)
    except (Image.DecompressionBombWarning, Image.DecompressionBombError) as error:
        raise (too_large_photo() if content_type == JPEG else too_many_pixels()) from error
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
    if has_too_many_scans(content):
        raise UnidentifiedImageError
    file = io.BytesIO(content)
    image = JpegImageFile(file)
    pixels = image.width * image.height
    if pixels > MAX_PHOTO_PIXELS:
        raise too_large_photo()
    held = bytes_held(image, content[: file.tell()])
    for times in SMALLER:
        decoded = pixels / times**2
        if decoded <= MAX_PIXELS and held + 4 * decoded <= BYTES_PER_PIXEL * MAX_PIXELS:
            is_scalable = image.draft(None, (image.width // times, image.height // times)) is not None
            if times > 1 and not is_scalable:  # a lossless JPEG is decoded whole
                raise too_many_pixels()
            return image
    text = _(
        "The photo is a progressive JPEG larger than %(limit)s megapixels. Save it as a standard JPEG or make it "
        "smaller, then upload it again."
    )
    raise refused(text, MAX_PIXELS)


def has_too_many_scans(content: bytes) -> bool:
    """Skips from segment to segment like the decoder, which sees neither a thumbnail nor a video after the picture."""
    scans = 0
    place = 0
    for _segment in range(MAX_SEGMENTS):
        marker = MARKER.search(content, place)
        if marker is None:
            return False
        place = marker.end()
        if marker[0] != END_OF_IMAGE:
            place += int.from_bytes(content[place : place + 2])
        elif scans:  # before the first scan it ends only a set of tables, and the decoder reads on
            return False
        scans += marker[0] == FIRST_PASS
        if scans > MAX_SCANS:
            return True
    return True


def bytes_held(image: JpegImageFile, head: bytes) -> float:
    """Bytes that the decoder buffers at any scale: 0 unless the JPEG has several scans.

    ``head`` ends with the first scan's header, which gives its number of components.
    """
    colours = head[head.rfind(FIRST_PASS) + 4]
    if colours == image.layers and not image.info.get("progressive"):
        return 0
    return 2 * image.width * image.height * SAMPLES.get(get_sampling(image), image.layers)


def turn_upright(image: Image.Image) -> None:
    """Apply the EXIF orientation, since EXIF is dropped. Corrupt EXIF is ignored."""
    with suppress(*BROKEN_MARKS):
        ImageOps.exif_transpose(image, in_place=True)


def too_many_pixels() -> ValidationError:
    text = _(
        "The image is larger than %(limit)s megapixels. Save it as a JPEG or make it smaller, then upload it again."
    )
    return refused(text, MAX_PIXELS)


def too_large_photo() -> ValidationError:
    text = _("The photo is larger than %(limit)s megapixels. Make it smaller and upload it again.")
    return refused(text, MAX_PHOTO_PIXELS)


def refused(text: str, most: int) -> ValidationError:
    return ValidationError(text, code="too_many_pixels", params={"limit": localised(most // 1_000_000)})
