"""Minutes of formats 3 and 4 print the figures and texts that releases 0.11.0 and 0.12.0 printed.

“office” has an amendment by an uncounted majority, and the address of localhost. “board” has an opening line, a renamed
governing body, an alternate and a confidential decision. “office-1405-01” and “office-1406-01” are an office's, with a
confidential decision and an annual report. The others are the sample's.
"""

import datetime as dt

import pytest

from council.models import Meeting, Minutes
from tests.reports.shown import section
from tests.support import build
from tests.support.printed_facts import printed_digits, printed_facts
from tests.support.released_files import PREFIXES, pdf_text, stored_paper, word_text

COMMITS = dict.fromkeys(["office", "board", "1403-02", "1403-03", "1403-04", "1403-05"], "9b8d6ee2")
COMMITS |= dict.fromkeys(["office-1405-01", "office-1406-01", "sample-1403-02", "sample-1403-04"], "7cdbb238")
pytestmark = [
    pytest.mark.django_db,
    pytest.mark.parametrize("language", ["fa", "en"]),
    pytest.mark.parametrize("name", COMMITS),
]


@pytest.fixture
def stored(settings, time_machine, name):
    minutes = stored_paper(COMMITS[name], "minutes", name)
    settings.SITE_URL = minutes["site_url"]
    settings.PLAIN_HTTP = settings.SITE_URL.startswith("http://localhost")
    time_machine.move_to(dt.datetime(2027, 1, 12, 8, tzinfo=dt.UTC))  # a decision is confidential until some day
    return minutes


@pytest.fixture
def address(stored, language):
    build.cluster(**stored["cluster"])
    meeting = build.meeting(year=build.year(stored["year"]), state=Meeting.State.PUBLISHED, **stored["meeting"])
    Minutes.objects.create(meeting=meeting, **stored["minutes"])
    return f"{PREFIXES[language]}/council/meetings/{meeting.key}/"


def test_agenda_keeps_its_facts(client, stored, address, language):
    document = stored["minutes"]["document"]
    then = printed_facts(stored[language]["page"], document, language)

    assert printed_facts(section(client.get(address), "agenda").text.split(), document, language) == then


def test_word_file_keeps_its_facts(client, stored, address, language):
    document = stored["minutes"]["document"]
    then = printed_facts(stored[language]["docx"], document, language)

    assert printed_facts(word_text(client.get(f"{address}minutes.docx").content), document, language) == then


def test_pdf_keeps_its_digits(client, stored, address, language):
    now = pdf_text(client.get(f"{address}minutes.pdf").content)

    assert printed_digits(now) == printed_digits(stored[language]["pdf"])
