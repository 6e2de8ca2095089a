"""A 16-bit greyscale logo keeps its shades."""

import io

import pytest
from PIL import Image

from filing.pictures import PNG, reencoded
from filing.public_images import scaled_down


@pytest.mark.parametrize(("options", "alpha"), [({}, 255), ({"transparency": 0}, 0)])
def test_a_16_bit_grey_logo_keeps_its_shades_and_transparency_when_scaled_down(options, alpha):
    file = io.BytesIO()
    Image.frombytes("I;16", (40, 40), b"\x00\x40" * 800 + b"\x00\x00" * 800).save(file, "PNG", **options)

    logo = Image.open(io.BytesIO(scaled_down(reencoded(file.getvalue(), PNG), 20)))

    assert [logo.getpixel((0, row)) for row in (0, 19)] == [(64, 64, 64, 255), (0, 0, 0, alpha)]
