"""Annual schemas 11 and 12 keep their layout, and the files of closing formats 6 and 7 their text and layout."""

import datetime as dt
import json

import pytest
from django.utils import translation

from editions.documents.outputs.pdf import report_pdf
from editions.documents.outputs.word import report_word
from editions.models import ClosingReport, ClosingVersion, YearEdition
from tests.support import build
from tests.support.released_files import LAYOUTS, PREFIXES, TEXTS, page_layout, pdf_layout, stored_layout, word_layout
from tests.support.report_outputs import SHA256, WITH_LAYOUT, page_markup, stored_report

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.parametrize("language", ["fa", "en"]),
    pytest.mark.parametrize("name", WITH_LAYOUT),
]


@pytest.fixture
def stored(settings, name, language):
    report = stored_report(WITH_LAYOUT[name], name)
    settings.SITE_URL = report["site_url"]
    settings.PLAIN_HTTP = settings.SITE_URL.startswith("http://localhost")
    with translation.override(language):
        yield report


def store_closing_report(stored):
    published_at = dt.datetime.fromisoformat(stored["published_at"])
    documents = [*stored["earlier"], stored["document"]]
    previous = ""
    for place, (document, report) in enumerate(zip(documents, stored["closing"]["reports"], strict=True), 1):
        YearEdition.objects.create(
            year=build.year(document["edition"]["year"]),
            number=1,
            state=YearEdition.State.FROZEN,
            as_of=document["edition"]["as_of"],
            document=json.dumps(document),
            sha256=report["sha256"],
            previous=previous,
            place=place,
            frozen_at=published_at,
        )
        previous = report["sha256"]
    ClosingReport.objects.create(is_published=True)
    ClosingVersion.objects.create(number=1, document=stored["closing"], published_at=published_at)


def test_annual_page_keeps_its_charts(stored, name, language):
    markup = page_markup(stored["document"])

    assert page_layout(markup) == stored_layout(WITH_LAYOUT[name], "annual", name, "page", language)


@pytest.mark.long
def test_annual_pdf_keeps_its_layout(stored, name, language):
    content = report_pdf(stored["document"], SHA256, "", language)

    assert pdf_layout(content) == stored_layout(WITH_LAYOUT[name], "annual", name, "pdf", language)


@pytest.mark.long
def test_annual_word_file_keeps_its_layout(stored, name, language):
    content = report_word(stored["document"], SHA256, language)

    assert word_layout(content) == stored_layout(WITH_LAYOUT[name], "annual", name, "docx", language)


@pytest.mark.long
@pytest.mark.parametrize("kind", ["pdf", "docx"])
def test_closing_file_is_unchanged(client, stored, name, language, kind):
    store_closing_report(stored)

    content = client.get(f"{PREFIXES[language]}/progress/closing-report.{kind}").content

    assert TEXTS[kind](content) == stored[language][f"closing.{kind}"]
    assert LAYOUTS[kind](content) == stored_layout(WITH_LAYOUT[name], "closing", name, kind, language)
