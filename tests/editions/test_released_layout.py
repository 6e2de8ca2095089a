"""The PDF and Word writers are shared, so a change for one document must not move anything in a published report."""

from hashlib import sha256
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.utils import translation
from pypdf import PdfReader

from editions.documents.outputs.pdf import report_pdf
from editions.documents.outputs.word import report_word
from tests.support.report_outputs import SHA256, stored_report

pytestmark = [pytest.mark.django_db, pytest.mark.long, pytest.mark.parametrize("language", ["fa", "en"])]

# A new version of Typst or python-docx may change these. Compare the pages by eye before replacing them.
PDF = {"fa": "76b0bfc8e9d9638c", "en": "095d2d13f3031c42"}
WORD = {"fa": "b7e53bf77ac5a021", "en": "06bb7af33308ffc4"}


@pytest.fixture
def document(language):
    with translation.override(language):
        yield stored_report("f92ed8ed", "paid")["document"]


def digest(parts):
    return sha256(b"".join(parts)).hexdigest()[:16]


def test_pdf_pages_are_unchanged(document, language):
    pages = PdfReader(BytesIO(report_pdf(document, SHA256, "", language))).pages

    assert digest(page.get_contents().get_data() for page in pages) == PDF[language]


def test_word_markup_is_unchanged(document, language):
    archive = ZipFile(BytesIO(report_word(document, SHA256, language)))

    assert digest(map(archive.read, ["word/document.xml", "word/styles.xml"])) == WORD[language]
