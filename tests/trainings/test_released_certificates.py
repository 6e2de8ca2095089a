"""Certificates of formats 2 and 3 print the figures and texts that releases 0.11.0 and 0.12.0 printed.

“office” has the address of localhost. “signed” has a signatory, a named kind of course and a public address.
Of format 3, “no-address” is an office computer's and “public” has a public address.
"""

import pytest
from django.utils import translation

from tests.support.printed_facts import printed_digits, printed_facts
from tests.support.released_files import pdf_text, stored_paper
from trainings.documents.pdf import certificate_pdf
from trainings.services.certifying.checking import certificate_words, fact_rows

COMMITS = dict.fromkeys(["office", "sample", "signed"], "9b8d6ee2")
COMMITS |= dict.fromkeys(["no-address", "public"], "7cdbb238")
pytestmark = [
    pytest.mark.django_db,
    pytest.mark.parametrize("language", ["fa", "en"]),
    pytest.mark.parametrize("name", COMMITS),
]


@pytest.fixture
def stored(settings, name, language):
    certificate = stored_paper(COMMITS[name], "certificates", name)
    settings.SITE_URL = certificate["site_url"]
    settings.PLAIN_HTTP = settings.SITE_URL.startswith("http://localhost")
    with translation.override(language):
        yield certificate


def test_facts_on_the_page_are_unchanged(stored, language):
    rows = fact_rows(certificate_words(stored["payload"]))

    assert [value for _label, value in rows] == [value for _label, value in stored[language]["page"]]


def test_pdf_keeps_its_facts(stored, language):
    payload = stored["payload"]
    then = stored[language]["pdf"]

    now = pdf_text(certificate_pdf(payload, stored["sha256"]))

    assert printed_digits(now) == printed_digits(then)
    assert printed_facts(now, payload, language)["texts"] == printed_facts(then, payload, language)["texts"]
