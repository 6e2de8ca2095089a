"""All that an annual or closing report prints, as plain values that can be stored and compared."""

import datetime as dt
import gzip
import json
from collections.abc import Sequence
from io import BytesIO
from pathlib import Path
from typing import Any

from django.template.loader import render_to_string
from django.utils import translation
from django.utils.html import strip_tags
from openpyxl import load_workbook

from editions.documents.closing.content import Content
from editions.documents.outputs.listing import listing
from editions.documents.outputs.pdf import report_data, report_pdf
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.word import report_word
from editions.documents.outputs.workbook import workbook
from editions.views.public.content import content
from reports.domain.wording.words import Words
from tests.support.released_files import pdf_text, word_text

Document = dict[str, Any]
SHA256 = "0" * 64
ISSUED_ON = dt.date(2025, 4, 5)
SCHEMA_11_REPORTS = ["office", "office-overdue", "office-closed", "mixed", "mixed-closed", "sample"]
# The commit of each stored report that has the text of its closing report's files too.
WITH_FILES = dict.fromkeys(SCHEMA_11_REPORTS, "9b8d6ee2") | dict.fromkeys(["handed-over", "four-years"], "7cdbb238")
WITH_FILES["partly-verified"] = "cea581a6"


def stored_report(commit: str, name: str) -> Any:
    """An annual and a closing document, with the outputs that this commit made of them in each language."""
    file = Path(__file__).parents[1] / "data" / f"annual-reports-{commit}.json.gz"
    return json.loads(gzip.decompress(file.read_bytes()))[name]


def page_markup(document: Document) -> str:
    context = {"frozen": content(document, Words()), "head": {"year": document["year"]["year"]}}
    return render_to_string("editions/content.html", context)


def page(document: Document, _language: str) -> Any:
    return {"words": strip_tags(page_markup(document)).split()}


def blocks(document: Document, language: str) -> Any:
    printed = report_data(Reader(document, language), SHA256, "")
    return [printed["cover"], *printed["blocks"]]


def pdf(document: Document, language: str) -> Any:
    return pdf_text(report_pdf(document, SHA256, "", language))


def word(document: Document, language: str) -> Any:
    return word_text(report_word(document, SHA256, language))


def xlsx(document: Document, language: str) -> Any:
    book = load_workbook(BytesIO(workbook(document, SHA256, "", language)))
    return {sheet.title: list(sheet.values) for sheet in book}


def csv(document: Document, language: str) -> Any:
    return listing(document, SHA256, language).decode().splitlines()


OUTPUTS = {output.__name__: output for output in (page, blocks, pdf, word, xlsx, csv)}


def annual_output(name: str, document: Document, language: str) -> Any:
    with translation.override(language):
        return _as_json(OUTPUTS[name](document, language))


def closing_output(document: Document, closing: Document, language: str, earlier: Sequence[Document] = ()) -> Any:
    """The blocks that both its PDF and its Word file are set from. ``earlier``: the annual reports of earlier years."""
    with translation.override(language):
        return _as_json(Content([*earlier, document], closing, ISSUED_ON).blocks())


def _as_json(value: Any) -> Any:
    return json.loads(json.dumps(value, default=str))
