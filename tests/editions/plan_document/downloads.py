"""Download the action-plan document and read it back."""

import re
from io import BytesIO

from pypdf import PdfReader

from tests.support.word_text import Word

APPROVED = "/en/progress/1403/plans"
DRAFT = "/en/progress/1403/plans-draft"


def word(client, address=APPROVED, **query):
    return Word(client.get(f"{address}.docx", query).content)


def tables(document, column):
    """The rows, below their header, of each table that has this column."""
    found = map(document.rows, range(len(document.document.tables)))
    return [rows[1:] for rows in found if column in rows[0]]


def pages(client, address=APPROVED):
    reader = PdfReader(BytesIO(client.get(f"{address}.pdf").content))
    return [squeezed(page.extract_text()) for page in reader.pages]


def squeezed(text):
    """Without spaces and direction marks, which a PDF does not give back faithfully."""
    return re.sub(r"[\s\u200b-\u200f\u2066-\u2069]", "", text)
