"""A 16-bit greyscale logo keeps its shades."""

import io

import pytest
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from filing.pictures import PNG, reencoded
from filing.public_images import scaled_down, store_image


@pytest.mark.parametrize(("options", "alpha"), [({}, 255), ({"transparency": 0}, 0)])
def test_a_16_bit_grey_logo_keeps_its_shades_and_transparency_when_scaled_down(options, alpha):
    file = io.BytesIO()
    Image.frombytes("I;16", (40, 40), b"\x00\x40" * 800 + b"\x00\x00" * 800).save(file, "PNG", **options)

    logo = Image.open(io.BytesIO(scaled_down(reencoded(file.getvalue(), PNG), 20)))

    assert [logo.getpixel((0, row)) for row in (0, 19)] == [(64, 64, 64, 255), (0, 0, 0, alpha)]


@pytest.mark.parametrize(("alpha", "name"), [(255, "photo.jpg"), (0, "photo.png")])
def test_png_photo_is_compressed(db, alpha, name):
    photo, file = Image.merge("RGB", [Image.effect_noise((400, 300), 10) for _ in "RGB"]).convert("RGBA"), io.BytesIO()
    photo.paste((0, 0, 0, alpha), (0, 0, 20, 20))
    photo.save(file, "PNG")

    stored = store_image(SimpleUploadedFile("photo.png", file.getvalue()), by=None, longest_side=720)

    assert stored.name == name
    assert stored.size < file.tell() / 3
    with default_storage.open(stored.path) as content:
        assert Image.open(content).convert("RGBA").getpixel((0, 0))[3] == alpha
