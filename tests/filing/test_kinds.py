"""A file is judged by its content: it is kept under its true kind, or refused with the cause and what to do."""

import io

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import translation
from PIL import Image

from filing.file_types import TYPES
from filing.uploads import store_file
from tests.filing.office_files import HEIC, WEBP, archive, old_office, open_document, open_xml
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db


def picture(kind):
    out = io.BytesIO()
    Image.new("RGB", (4, 3), "white").save(out, kind)
    return out.getvalue()


def kept(name, content):
    row = store_file(SimpleUploadedFile(name, content), by=None)
    return row.name, row.content_type


@pytest.mark.parametrize(
    ("name", "content", "ending"),
    [
        ("letter.doc", old_office("1Table", "WordDocument"), ".doc"),
        ("list.xls", old_office("Workbook"), ".xls"),
        ("list.xls", old_office("Book"), ".xls"),
        ("talk.ppt", old_office("PowerPoint Document"), ".ppt"),
        ("talk.pps", old_office("PowerPoint Document"), ".pps"),
        ("letter.docx", open_xml("word/document2.xml"), ".docx"),  # as Word in a browser calls its part
        ("letter.dotx", open_xml("word/document.xml", "template"), ".dotx"),
        ("talk.pptx", open_xml("ppt/presentation.xml", "presentation"), ".pptx"),
        ("talk.ppsx", open_xml("ppt/presentation.xml", "slideshow"), ".ppsx"),
        ("letter.odt", open_document(), ".odt"),
        ("list.ods", open_document("spreadsheet"), ".ods"),
        ("talk.odp", open_document("presentation"), ".odp"),
        ("letter.rtf", b"{\\rtf1 x}", ".rtf"),
        ("list.tsv", b"a\tb\n", ".tsv"),
    ],
)
def test_what_offices_write_is_taken_as_it_is_called(name, content, ending):
    assert kept(name, content) == (name, TYPES[ending])


@pytest.mark.parametrize(
    ("name", "content", "right"),
    [
        ("photo.png", picture("JPEG"), "photo.jpg"),
        ("photo.JPG", picture("PNG"), "photo.png"),
        ("photo.jfif", picture("JPEG"), "photo.jpg"),
        ("IMG_0412.HEIC", picture("JPEG"), "IMG_0412.jpg"),
        ("photo.jpeg", picture("JPEG"), "photo.jpeg"),
        ("قرارداد", PDF, "قرارداد.pdf"),
        ("گزارش ۱۴۰۳٫۲.نهایی", PDF, "گزارش ۱۴۰۳٫۲.نهایی.pdf"),
        ("x.pdf.exe", PDF, "x.pdf.exe.pdf"),
        ("scan.pdf.png", PDF, "scan.pdf"),
        ("letter.docx", old_office("WordDocument"), "letter.doc"),
        ("letter.doc", open_xml("word/document.xml"), "letter.docx"),
        ("letter.doc", b"{\\rtf1 x}", "letter.rtf"),
        ("list.docx", open_xml("xl/workbook.xml", "sheet"), "list.xlsx"),
        ("list.xls", "نام\tشهر\n".encode(), "list.csv"),
        ("note", "یادداشت".encode(), "note.txt"),
        ("n" * 116 + ".png", PDF, "n" * 116 + ".pdf"),
        ("n" * 120, PDF, "n" * 116 + ".pdf"),
    ],
)
def test_a_file_with_another_name_is_taken_under_its_true_one(name, content, right):
    assert kept(name, content) == (right, TYPES["." + right.rpartition(".")[2]])


@pytest.mark.parametrize(
    ("name", "content", "cause"),
    [
        ("IMG_0412.jpg", HEIC, "HEIC"),
        ("photo.jpg", WEBP, "WEBP format"),
        ("scan.pdf", picture("TIFF"), "TIF format"),
        ("film.mp4", b"\0\0\0\x18ftypmp42\0\0\0\0isommp42" + bytes(40), "recording"),
        ("all.zip", archive(("a.pdf", PDF)), "Extract"),
        ("letter.pages", archive(("Index/Document.iwa", "x")), "Export it to Word"),
        ("list.xls", b"\xef\xbb\xbf\n<html><table></table></html>", "web page"),
        ("half.pdf", PDF[:30], "This PDF is incomplete"),
        ("letter.docx", old_office("EncryptedPackage", "EncryptionInfo"), "password"),
        ("letter.odt", open_document(manifest="<manifest:encryption-data/>"), "password"),
        ("letter.doc", old_office("WordDocument", storages=["Macros"]), "macros"),
        ("list.xls", old_office("Workbook", storages=["_VBA_PROJECT_CUR"]), "macros"),
        ("letter.odt", open_document("text", ("Basic/Standard/script-lb.xml", "x")), "macros"),
        ("list.xlsx", open_xml("xl/workbook.xml", "sheet.macroEnabled"), "macros"),
        ("letter.doc", old_office("WordDocument")[:600], "damaged"),
        ("letter.docx", open_xml("word/document.xml")[:-30], "damaged"),
        ("photo.jpg", picture("JPEG")[:-60], "damaged"),
        ("drawing.vsd", old_office("VisioDocument"), "not accepted"),
        ("drawing.odg", open_document("graphics"), "not accepted"),
        ("data.bin", b"\x01\x02\0\x03" * 20, "not accepted"),
    ],
)
def test_a_refusal_names_the_cause_and_what_to_do(name, content, cause):
    with translation.override("en"), pytest.raises(ValidationError) as caught:
        store_file(SimpleUploadedFile(name, content), by=None)

    assert caught.value.code == "forbidden_type"
    assert cause in caught.value.messages[0]


def test_a_text_of_persian_windows_is_kept_so_that_everybody_can_read_it(media):
    for encoding in ("cp1256", "utf-16"):
        row = store_file(SimpleUploadedFile("list.csv", "نام,شهر\n".encode(encoding)), by=None)

        assert (media / row.path).read_bytes() == "نام,شهر\n".encode("utf-8-sig")
