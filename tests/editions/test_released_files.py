"""The files of closing formats 6 and 7 keep their figures, status words and texts."""

import datetime as dt
import json

import pytest
from django.utils import translation

from editions.models import ClosingReport, ClosingVersion, YearEdition
from tests.support import build
from tests.support.printed_facts import printed_digits, printed_facts
from tests.support.released_files import PREFIXES, pdf_text, word_text
from tests.support.report_outputs import WITH_FILES, stored_report

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.long,
    pytest.mark.parametrize("language", ["fa", "en"]),
    pytest.mark.parametrize("name", WITH_FILES),
]


@pytest.fixture
def stored(settings, name, language):
    report = stored_report(WITH_FILES[name], name)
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


def download(client, stored, language, kind):
    store_closing_report(stored)
    return client.get(f"{PREFIXES[language]}/progress/closing-report.{kind}").content


def test_word_file_keeps_its_facts(client, stored, language):
    documents = [stored["document"], stored["closing"]]
    then = printed_facts(stored[language]["closing.docx"], documents, language)

    now = word_text(download(client, stored, language, "docx"))

    assert printed_facts(now, documents, language) == then


def test_pdf_keeps_its_digits(client, stored, language):
    now = pdf_text(download(client, stored, language, "pdf"))

    assert printed_digits(now) == printed_digits(stored[language]["closing.pdf"])
