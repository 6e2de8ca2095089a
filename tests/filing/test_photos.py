"""Photos of more pixels than memory has room for are made smaller while they are decoded."""

import io

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import ExifTags, Image

from filing import pictures
from filing.uploads import store_file
from tests.filing.test_upload import photo

pytestmark = pytest.mark.django_db


def kept(content, media):
    row = store_file(SimpleUploadedFile("photo.jpg", content), by=None)
    return Image.open(io.BytesIO((media / row.path).read_bytes()))


def encoded(image, **options):
    out = io.BytesIO()
    image.save(out, "JPEG", **options)
    return out.getvalue()


def test_a_photo_of_a_hundred_megapixels_is_kept_smaller_and_upright(media):
    image = Image.new("L", (11648, 8736), 255)
    image.paste(0, (0, 0, 11648, 2000))  # a dark band above, on the right once it is turned
    marks = Image.Exif()
    marks[ExifTags.Base.Orientation] = 6

    found = kept(encoded(image, exif=marks), media)

    assert found.size == (4368, 5824)
    assert [found.getpixel((x, 3000))[0] for x in (10, 3300, 3450, 4360)] == [255, 255, 0, 0]


def claiming(width, height):
    """A grey JPEG with this size in its header. The decoder fills in what the data lacks."""
    content = encoded(Image.new("L", (8, 8)))
    place = content.index(b"\xff\xc0") + 5
    return content[:place] + height.to_bytes(2) + width.to_bytes(2) + content[place + 4 :]


def test_photo_of_200_megapixels_is_accepted(media):
    assert kept(claiming(16320, 12240), media).size == (4080, 3060)


@pytest.mark.parametrize("side", [15_000, 65_000])  # Pillow warns of the first, and refuses the second
def test_larger_photo_is_told_its_limit(side):
    with pytest.raises(ValidationError) as caught:
        pictures.reencoded(claiming(side, side), pictures.JPEG)

    assert caught.value.params == {"limit": "۲۰۰"}


def test_large_lossless_photo_is_refused():
    lossless = claiming(8000, 8000).replace(b"\xff\xc0", b"\xff\xc3")

    with pytest.raises(ValidationError) as caught:
        pictures.reencoded(lossless, pictures.JPEG)

    assert caught.value.code == "too_many_pixels"


def test_png_keeps_its_lower_limit():
    out = io.BytesIO()
    Image.new("1", (8000, 5001)).save(out, "PNG")

    with pytest.raises(ValidationError) as caught:
        pictures.reencoded(out.getvalue(), pictures.PNG)

    assert caught.value.params == {"limit": "۴۰"}


@pytest.mark.parametrize(
    ("most", "options", "size"),
    [
        (1200, {}, (30, 40)),
        (1199, {}, (15, 20)),
        (299, {}, (8, 10)),
        (1200, {"progressive": True, "subsampling": 0}, (30, 40)),
        (840, {"progressive": True, "subsampling": 0}, (15, 20)),
        (500, {"progressive": True, "subsampling": 2}, (15, 20)),
        (400, {"progressive": True, "subsampling": 2}, (8, 10)),
    ],
)
def test_a_photo_is_as_large_as_memory_allows(most, options, size, media, monkeypatch):
    monkeypatch.setattr(pictures, "MAX_PIXELS", most)

    assert kept(encoded(Image.open(io.BytesIO(photo())), **options), media).size == size


def test_a_photo_that_must_be_held_whole_is_refused_where_memory_ends(monkeypatch):
    monkeypatch.setattr(pictures, "MAX_PIXELS", 700)
    content = encoded(Image.open(io.BytesIO(photo())), progressive=True, subsampling=0)

    with pytest.raises(ValidationError, match="Progressive JPEG") as caught:
        store_file(SimpleUploadedFile("photo.jpg", content), by=None)
    assert caught.value.code == "too_many_pixels"


def test_a_photo_beyond_all_telephones_is_refused_before_it_is_decoded(monkeypatch):
    monkeypatch.setattr(pictures, "MAX_PHOTO_PIXELS", 1199)

    with pytest.raises(ValidationError) as caught:
        store_file(SimpleUploadedFile("photo.jpg", photo()), by=None)
    assert caught.value.code == "too_many_pixels"


def test_a_photo_may_be_larger_than_a_paper(settings, media):
    content = photo()
    settings.UPLOAD_MAX_BYTES = len(content) // 2

    assert kept(content, media).size == (30, 40)
    settings.UPLOAD_MAX_BYTES = len(content) // 4
    for name, sent in [("photo.jpg", content), ("a.pdf", b"%PDF-1.7" + content)]:
        with pytest.raises(ValidationError) as caught:
            store_file(SimpleUploadedFile(name, sent), by=None)
        assert caught.value.code == "too_large"


def test_what_a_camera_remarks_is_not_kept(media):
    found = kept(encoded(Image.open(io.BytesIO(photo())), comment="Who took it", dpi=(72, 72)), media)

    assert "comment" not in found.info


def test_a_drawing_stays_transparent(media):
    out = io.BytesIO()
    Image.new("P", (4, 3)).save(out, "PNG", transparency=0)
    row = store_file(SimpleUploadedFile("sign.png", out.getvalue()), by=None)

    assert Image.open(media / row.path).convert("RGBA").getpixel((1, 1))[3] == 0
