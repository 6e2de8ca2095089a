"""A JPEG may have only so many scans, and only those of its picture count."""

import pytest
from django.core.exceptions import ValidationError
from PIL.JpegImagePlugin import JpegImageFile

from filing.pictures import JPEG, MAX_SEGMENTS, reencoded
from tests.support.costly_files import START_OF_SCAN, progressive_jpeg


def with_segment(picture, marker, data):
    return picture[:2] + marker + (len(data) + 2).to_bytes(2) + data + picture[2:]


def with_thumbnail(picture):
    return with_segment(picture, b"\xff\xe1", b"Exif\0\0II*\0\x08" + bytes(9) + progressive_jpeg(8))


def with_video(picture):
    return picture + b"\0\0\0\x18ftypmp42" + (START_OF_SCAN + b"\0\2") * 100


def after_tables(picture):
    return b"\xff\xd8\xff\xd9" + picture


def with_padding(picture):
    return picture.replace(START_OF_SCAN, b"\xff\xff" + START_OF_SCAN)


FORMS = [bytes, with_thumbnail, with_video, after_tables, with_padding]


@pytest.mark.parametrize("form", [bytes, with_thumbnail, with_video, with_padding])
def test_32_scans_are_accepted(form):
    assert reencoded(form(progressive_jpeg(scans=32)), JPEG)


def test_progressive_cmyk_is_accepted():
    assert reencoded(progressive_jpeg(mode="CMYK"), JPEG)


@pytest.mark.parametrize("form", FORMS)
def test_33_scans_are_refused_undecoded(form, monkeypatch):
    content = form(progressive_jpeg(scans=33))
    monkeypatch.setattr(JpegImageFile, "load", lambda _image: pytest.fail("It was decoded."))

    with pytest.raises(ValidationError) as caught:
        reencoded(content, JPEG)

    assert caught.value.code == "forbidden_type"


def test_endless_segments_are_refused():
    picture = progressive_jpeg()

    with pytest.raises(ValidationError):
        reencoded(picture[:2] + b"\xff\xfe\0\2" * MAX_SEGMENTS + picture[2:], JPEG)


def test_empty_scan_header_is_refused():
    picture = progressive_jpeg()
    place = picture.index(START_OF_SCAN) + 2

    with pytest.raises(ValidationError):
        reencoded(picture[:place] + b"\0\2" + picture[place + 2 :], JPEG)
