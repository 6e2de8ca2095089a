"""The minutes as a Word file: the words and figures of the page for the same readers, set from right to left."""

import datetime as dt

import pytest
from docx.oxml.ns import qn

from council import services
from council.models import Meeting, Minutes, Remark, Seat
from persian.digits import to_latin
from tests.council.build_minutes import SECRET_EN, rich_meeting
from tests.council.build_proposals import publish
from tests.council.test_minutes_pdf import shown_numbers
from tests.support import build
from tests.support.word_text import Word

pytestmark = pytest.mark.django_db
PATH = "/council/meetings/1403-02/minutes.docx"


def test_the_persian_file_has_the_figures_of_the_page(client):
    rich_meeting()
    services.add_correction(meeting=Meeting.objects.get(), text="به جای ۴۵٫۳ باید ۴۵٫۶ باشد.", by=build.user())
    page = client.get("/council/meetings/1403-02/").text
    text = to_latin(Word(client.get(PATH).content).text())

    numbers = shown_numbers(page) - {"256"}  # the name of the hash
    confirmed_at = {number for number in numbers if ":" in number} - {"10:30", "10:45", "12:00"}
    assert {"1403/02-01", "1403/02-02", "45٫3", "45٫6", "1٬200٬000", "26", "1477"} <= numbers
    assert {number for number in numbers - confirmed_at if number not in text} == set()
    assert Minutes.objects.get().sha256 in text


def test_the_english_file_says_what_the_minutes_say(client):
    meeting = rich_meeting()
    response = client.get(f"/en{PATH}")
    word = Word(response.content)

    assert response.headers["Content-Disposition"] == 'attachment; filename="minutes-1403-02.docx"'
    assert word.headings() == [
        ("Title", "Steering council minutes"),
        ("Heading 1", "Attendance"),
        ("Heading 1", "Agenda and minutes"),
        ("Heading 2", "Item 1: Report"),
        ("Heading 2", "Item 2: Budget"),
        ("Heading 1", "Action items"),
        ("Heading 1", "Signatures of those present"),
    ]
    facts, attendance, to_do, signatures = (word.rows(place) for place in range(4))
    assert ["Date", "15 May 2024"] in facts
    assert attendance[2:4] == [
        ["Ali Rezaei", "support institution", "Vocational Training", "present\nrepresented by مریم صالحی"],
        ["Sara Amini", "cluster stakeholder", "—", "present\narrived at 10:45\nleft at 12:00"],
    ]
    assert to_do[1:] == [["1", "فهرست شرکت‌ها", "Sara Amini\ncluster stakeholder", "20 June 2024", "open"]]
    assert [box.split("\n")[:2] for box in signatures[0]] == [
        ["Zahra Karimi", "chair"],
        ["مریم صالحی", "(Ali Rezaei)"],
        ["Sara Amini", "cluster stakeholder"],
        [""],
    ]
    text = word.text()
    for words in [
        "3 of 4 voting members were present; the quorum was 3.", "Decision 1403/02-01", "1,200,000 rials.",
        "2 for, 1 against, 0 abstained", "Confidential until the end of 1 January 2099.", "Editable copy",
        meeting.minutes.sha256, "https://portal.example/en/council/meetings/1403-02/",
    ]:  # fmt: skip
        assert words in text, words
    assert SECRET_EN not in text


def test_persian_runs_from_right_to_left_in_named_fonts_and_pages_are_counted(client):
    rich_meeting()
    word = Word(client.get(PATH).content)

    assert word.wrong_directions() == []
    assert word.parts[1].sectPr.find(qn("w:bidi")) is not None
    fonts = word.document.styles.element.find(f".//{qn('w:rPrDefault')}//{qn('w:rFonts')}")
    assert (fonts.get(qn("w:cs")), fonts.get(qn("w:cstheme"))) == ("B Nazanin", None)
    assert [field.get(qn("w:instr")) for field in word.each("w:fldSimple")] == ["PAGE", "NUMPAGES"]


@pytest.mark.parametrize("state", ["held", "confirmed"])
def test_before_publication_only_those_who_read_drafts_have_it(client, council_member, firm_a, state):
    rich_meeting(state=state)

    assert client.get(PATH).status_code == 404
    client.force_login(firm_a)
    assert client.get(PATH).status_code == 404
    client.force_login(council_member)
    response = client.get(f"/en{PATH}")
    text = Word(response.content).text()
    assert ("DRAFT" in text.split("\n")[0], "Draft; no checksum yet" in text) == (state == "held", state == "held")
    assert SECRET_EN in text
    assert response.headers["Cache-Control"] == "private, no-cache"


def test_a_sample_says_so_on_every_page_and_the_same_minutes_are_not_sent_again(client):
    rich_meeting(is_sample=True)

    response = client.get(f"/en{PATH}")

    word = Word(response.content)
    assert word.text().split("\n")[0].endswith(" Sample")
    assert "This meeting is fictional sample data." in word.text()
    assert client.get(f"/en{PATH}", headers={"If-None-Match": response.headers["ETag"]}).status_code == 304


def test_persian_that_begins_with_a_latin_word_keeps_its_order_in_english(client):
    subjects = ["عنوان", "ارائه", "متن", "نظر", "مصوبه", "پیگیری", "اصلاحیه"]
    title, presenter, text, remark, decision, task, correction = (f"ICT {subject}" for subject in subjects)
    meeting = rich_meeting(state=Meeting.State.HELD)
    item = build.agenda_item(meeting, title=title, presenter=presenter, text=text)
    Remark.objects.create(agenda_item=item, institution=build.institution("other"), text=remark)
    proposal = build.decision(item, text=decision, by_consensus=True, taken_at=dt.time(11))
    services.adopt_decision(decision=proposal, by=None)
    build.action_item(meeting, text=task, seat=Seat.objects.earliest("pk"), agenda_item=item)
    publish(meeting)
    services.add_correction(meeting=meeting, text=correction, by=build.user())

    word = Word(client.get(f"/en{PATH}").content)

    in_right_to_left = "w:r[w:t='ICT'][parent::w:dir[@w:val='rtl'] or ../w:pPr/w:bidi]"
    latin_words = [run for run in word.each("w:r") if run.text.strip() == "ICT"]
    assert len(latin_words) >= len(subjects)
    assert [run.getnext().text for run in latin_words if not run.xpath(f"self::{in_right_to_left}")] == []


def test_no_text_can_break_the_file(client):
    meeting = build.meeting(2, state="published", place="<w:p> & ]]>")
    build.agenda_item(meeting, title="الف\u2069 ب", text="<b>\n\n😀 \ufffe\u202e")

    text = Word(client.get(PATH).content).text()

    assert [words for words in ("<w:p> & ]]>", "الف ب", "<b>", "😀") if words not in text] == []


def test_a_reported_meeting_has_no_file_of_ours(client, council_member):
    build.meeting(2, state="published", source=build.source())
    client.force_login(council_member)

    assert client.get(PATH).status_code == 404
