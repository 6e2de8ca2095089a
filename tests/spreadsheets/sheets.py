"""Lists as people save them, built by the tests themselves: XLSX by openpyxl, ODS by hand, text by encodings."""

import io
import zipfile
from xml.sax.saxutils import escape

from openpyxl import Workbook

HEADS = ["نام", "شهر", "تلفن"]
ROWS = [["کارون", "اهواز", "09161234567"], ["دز", "دزفول", "06142251234"]]
ODS_TYPE = "application/vnd.oasis.opendocument.spreadsheet"
CELL = '<table:table-cell office:value-type="string">'
ODS_HEAD = (
    '<office:document-content xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0" '
    'xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0" '
    'xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0" office:version="1.2">'
    "<office:body><office:spreadsheet>"
)


def xlsx(rows, change=None, book=None):
    """``change(sheet)``: what somebody did to it by hand."""
    book = book or Workbook()
    for row in rows:
        book.active.append(row)
    if change:
        change(book.active)
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def ods(rows, after=""):
    cells = "".join(
        "<table:table-row>"
        + "".join(f"{CELL}<text:p>{escape(text)}</text:p></table:table-cell>" for text in row)
        + "</table:table-row>"
        for row in rows
    )  # fmt: skip
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        archive.writestr("mimetype", ODS_TYPE)
        archive.writestr(
            "META-INF/manifest.xml",
            '<manifest:manifest xmlns:manifest="urn:oasis:names:tc:opendocument:xmlns:manifest:1.0">'
            f'<manifest:file-entry manifest:full-path="/" manifest:media-type="{ODS_TYPE}"/></manifest:manifest>',
        )
        table = f'<table:table table:name="فهرست">{cells}{after}</table:table>'
        archive.writestr(
            "content.xml", f"{ODS_HEAD}{table}</office:spreadsheet></office:body></office:document-content>"
        )
    return out.getvalue()


def text(rows, separator=",", encoding="utf-8", before=""):
    lines = before + "".join(separator.join(row) + "\r\n" for row in rows)
    return lines.encode(encoding)
