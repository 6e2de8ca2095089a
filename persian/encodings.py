"""Decode text files: UTF-8 with or without a BOM, UTF-16 and Windows-1256."""

import codecs
import re

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

UTF_16_MARKS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
OLD_WINDOWS = "cp1256"  # Arabic and Persian
BYTE_ORDER_MARKS = {codecs.BOM_UTF8: "utf-8-sig", codecs.BOM_UTF16_LE: "utf-16", codecs.BOM_UTF16_BE: "utf-16"}
# Non-ASCII characters expected in Persian text saved as Windows-1256.
PERSIAN = set("آابپتثجچحخدذرزژسشصضطظعغفقکكگلمنوهيیئءأإؤةىًٌٍَُِّْ،؛؟«»“”‘’–—…•·\u200c\u200d\u200e\u200f\xa0×÷°±٪ـ")
# What a Windows code page leaves of letters and digits that it lacks: «آوا? کارون», «پلاک ??». A link keeps its own.
LOST_LETTERS = re.compile(r"\?\?|[^\x00-\x7f][\s\d]*\?|\?[\s\d]*[^\x00-\x7f]|\A[\W\d]*\?[\W\d]*\Z")


def decode_text(data: bytes) -> str:
    """Decode any supported encoding. Raises ValueError for binary data."""
    if data.startswith(UTF_16_MARKS):
        text = data.decode("utf-16")
    elif b"\0" in data:
        text = data.decode("utf-16-be" if data.startswith(b"\0") else "utf-16-le")
    else:
        try:
            text = data.decode("utf-8-sig")
        except UnicodeDecodeError:
            text = data.decode(OLD_WINDOWS)
    if any(sign < " " and sign not in "\t\n\r\f" for sign in text):
        raise ValueError("The bytes are no text.")
    return text


def is_unicode(content: bytes) -> bool:
    """False too for plain ASCII, which is what remains when every Persian letter is lost."""
    try:
        content.decode(encoding_of(content))
    except UnicodeDecodeError:
        return False
    return not content.isascii()


def lost_letters(text: str) -> bool:
    """For a cell of a file that is not Unicode."""
    return "?" in text and bool(LOST_LETTERS.search(text[:500]))


def decoded(content: bytes, *, allow_markup: bool = False) -> str:
    """Raises ValidationError for binary data or an unknown encoding."""
    try:
        text = content.decode(encoding_of(content))
    except UnicodeDecodeError:
        text = content.decode("cp1256", errors="replace")
        if not {sign for sign in text if not sign.isascii()} <= PERSIAN:
            raise ValidationError(
                _("The characters in this file cannot be read. Save it as an Excel file (xlsx) or as CSV in UTF-8."),
                code="refused",
            ) from None
    if "\0" in text or (is_markup(text) and not allow_markup):
        raise ValidationError(
            _("Upload a spreadsheet in Excel (xlsx, xls), OpenDocument (ods) or CSV format."), code="refused"
        )
    return text


def is_markup(text: str) -> bool:
    return text.lstrip()[:1] == "<"


def encoding_of(content: bytes) -> str:
    """Detect the encoding by its BOM, or UTF-16 by the zero bytes of its ASCII characters."""
    for mark, encoding in BYTE_ORDER_MARKS.items():
        if content.startswith(mark):
            return encoding
    start = content[:400]
    for encoding, zeros in (("utf-16-le", start[1::2]), ("utf-16-be", start[::2])):
        if zeros.count(0) > len(start) // 10:
            return encoding
    return "utf-8"
