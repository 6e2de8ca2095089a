"""Minutes of format 3: letterhead, names, attachments and signatures. Earlier formats keep their layout."""

from dataclasses import replace
from io import BytesIO

import pytest
from django.contrib.auth.models import AnonymousUser
from django.utils import translation
from pypdf import PdfReader

from council.documents.minutes_word import minutes_word
from council.documents.pdf import TEMPLATE, minutes_pdf, pdf_data
from council.domain.minutes.check import faults
from council.domain.minutes.reading import read_minutes
from council.domain.minutes.signatures import signature_grids
from council.models import Cluster, Seat
from council.registries.subjects import Item, text
from documents.typesetting import set_pdf
from tests.council.build_minutes import rich_meeting
from tests.council.pdf_text import text_of
from tests.editions.read_outputs import in_order
from tests.support import build
from tests.support.word_text import Word

pytestmark = pytest.mark.django_db
HASH = "c" * 64


def printed(reading):
    with translation.override("en"):
        return [text_of(minutes_pdf(reading)), Word(minutes_word(reading)).text()]


def test_the_opening_line_and_the_names_are_fixed_with_the_minutes():
    build.cluster()
    names = {"2024-01-01": {"body": "هیئت‌مدیره", "body_en": "board"}}
    Cluster.objects.update(
        minutes_opening="بسمه تعالی", minutes_opening_en="In the name of God", governance_names=names
    )
    meeting = rich_meeting()

    Cluster.objects.update(minutes_opening="", minutes_opening_en="", governance_names=None)
    Seat.objects.update(firm_name="بنگاه")

    parts = ["In the name of God", "Board minutes", "Number", "1403/02", "Date", "Attachments", "None", "Action items"]
    assert [in_order(file, parts) for file in printed(read_minutes(meeting, AnonymousUser()))] == [None, None]
    assert faults() == []


def test_a_decision_shows_its_changes_as_a_table_and_its_hash_among_the_attachments():
    reading = read_minutes(rich_meeting(), AnonymousUser())
    decision = next(one for item in reading.document["agenda"] for one in item["decisions"])
    item = Item("report", "Publish", ("1402", ""), [text("sha256", "SHA-256", HASH)]).stored()
    change = {"en": {"what": "End date", "where": "Survey", "before": "1 May", "after": "2 June"}}
    decision["snapshot"]["approved"] = [item | {"changes": [change]}]

    for file in printed(reading):
        assert in_order(file, ["Publish: 1402", "Before", "After", "1 May", "2 June", "Attachments", HASH]) is None
        assert file.count(HASH) == 1
    for file in printed(replace(reading, document=reading.document | {"format": 2})):
        assert (in_order(file, [HASH, "Action required"]), "Attachments" in file) == (None, False)


def test_the_signatures_stay_together_wherever_the_page_ends():
    reading = read_minutes(rich_meeting(), AnonymousUser())
    reading.document["attendance"] *= 3

    for lines in range(0, 40, 8):
        reading.document["agenda"][0]["text"] = "line\n" * lines
        with translation.override("en"):
            last = PdfReader(BytesIO(minutes_pdf(reading))).pages[-1].extract_text()
        assert last.partition("The undersigned")[2].count("Zahra Karimi") == 3


def endings(data, typed):
    """Minutes that end with each kind of content; the last word is FINIS."""
    item = data["agenda"][0] | {
        "text": "",
        "why": "",
        "interests": "",
        "remarks": [],
        "statements": [],
        "decisions": [],
    }
    decision = next(one for row in data["agenda"] for one in row["decisions"])
    yield {"agenda": [item | {"text": typed}]}
    yield {"agenda": [item | {"statements": [{"person": "Chair", "role": "", "text": typed}]}]}
    yield {"agenda": [item | {"decisions": [decision | {"text": typed, "vote": "FINIS"}]}]}
    yield {"action_items": [data["action_items"][0] | {"text": line} for line in typed.split("\n")]}
    yield {"attachments": [{"name": line, "sha256": HASH} for line in typed.split("\n")]}
    yield {"corrections": [{"day": "1 May", "text": typed}]}


@pytest.mark.parametrize("count", [24, 50])
def test_the_end_of_the_text_is_on_the_page_of_the_signatures(count):
    with translation.override("en"):
        data = pdf_data(read_minutes(rich_meeting(), AnonymousUser()))
    signer = next(row for row in data["attendances"] if row["is_present"] and row["role"])
    bare = data | {"attendances": [signer] * count, "action_items": [], "attachments": [], "corrections": []}
    bare["signatures"] = signature_grids(bare["attendances"], [])

    for lines in (0, 16, 60):
        for ending in endings(data, "line\n" * lines + "FINIS"):
            last = PdfReader(BytesIO(set_pdf(TEMPLATE, bare | ending))).pages[-1].extract_text()
            assert in_order(last, ["FINIS", "The undersigned"]) is None, ending


def test_word_keeps_the_last_row_with_the_signatures():
    word = Word(minutes_word(read_minutes(rich_meeting(), AnonymousUser())))

    action_items = word.document.tables[-2]
    assert action_items.rows[-1].cells[0].paragraphs[0].paragraph_format.keep_with_next
    gap, address = word.document.paragraphs[-5:-3]
    assert [one.paragraph_format.keep_with_next for one in (gap, address)] == [True, True]


def test_signatures_that_need_a_second_page_repeat_the_agenda_there():
    reading = read_minutes(rich_meeting(), AnonymousUser())
    reading.document["attendance"] *= 20  # three of them sign

    with translation.override("en"):
        last = PdfReader(BytesIO(minutes_pdf(reading))).pages[-1].extract_text()
        word = Word(minutes_word(reading))

    for page in (last, word.text().rpartition("Signatures of those present")[2]):
        assert in_order(page, ["The undersigned", "1. Report; 2. Budget", "Zahra Karimi"]) is None
        assert page.count("Zahra Karimi") == 10
    assert word.document.tables
    for grid in word.document.tables[-2:]:
        assert [row.cells[0].paragraphs[0].paragraph_format.keep_with_next for row in grid.rows] == [True] * 5 + [None]
