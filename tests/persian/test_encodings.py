"""Text files as office programs save them."""

import random

import pytest
from django.core.exceptions import ValidationError

from persian.encodings import decode_text, decoded, is_unicode

LIST = "نام,شهر\r\nآوا,اهواز\r\nعکس\u200cپردازان,دزفول\r\n"
CELLS = ["نام", "عکس", "طرح گسترش", "قطع، وصل", "غرفه\u200cها", "«چاپ»", "مبلغ؟", "Café", "4500000", "1405/02/01", ""]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1256"])
def test_list_is_read(encoding):
    content = LIST.encode(encoding)

    assert decoded(content) == LIST
    assert is_unicode(content) == (encoding != "cp1256")


def test_windows_list_may_have_an_accent():
    assert decoded(f"{LIST}Café,اهواز".encode("cp1256")) == f"{LIST}Café,اهواز"


@pytest.mark.parametrize("text", ["952471,٪,سالانه\u200cای", "SECRET_KEY=$a€X}\n", "«", ""])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_valid_utf_8_is_never_guessed(text, encoding):
    assert decode_text(text.encode(encoding)) == text


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_damaged_utf_8_is_refused(encoding):
    content = "1405/02/01,کنید\r\n845664,است فقط\r\n11017,4500000\r\n".encode(encoding).replace(b"\xda", b"")

    with pytest.raises(ValueError, match="encoding"):
        decode_text(content)


@pytest.mark.parametrize("content", [b"\xef\xbb\xbfCaf\xe9", "اهواز".encode("utf-16")[:-1]], ids=["UTF-8", "UTF-16"])
def test_damaged_file_with_a_mark_is_refused(content):
    with pytest.raises(ValueError, match="encoding"):
        decode_text(content)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_empty_file_logs_nothing(encoding, caplog):
    assert decode_text("".encode(encoding)) == ""
    assert caplog.messages == []


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1256"])
def test_short_lists_are_read(encoding):
    chance = random.Random(1403)  # noqa: S311  (no secret)
    for _list in range(1000):
        text = "\r\n".join(",".join(chance.choices(CELLS, k=chance.randint(1, 3))) for _row in range(2))
        assert decode_text(text.encode(encoding)) == text


@pytest.mark.parametrize(
    "content",
    [LIST.encode("utf-16-le"), LIST.encode("utf-16-be"), "Имя,Город\nИван,Москва\n".encode("cp1251"), b"a\0b"],
    ids=["no mark", "no mark, big-endian", "Cyrillic", "binary"],
)
def test_refusal_says_how_to_save(content, english):
    with pytest.raises(ValidationError, match="as CSV in UTF-8"):
        decoded(content)
