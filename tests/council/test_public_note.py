"""What the public is told when attendance is corrected after a vote."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from council import services
from council.domain.minutes.check import faults
from council.models import Correction, Decision, Meeting, Minutes
from filing.data_checks import open_findings
from persian.jalali import today
from tests.council.editing import clerk, send
from tests.support import build
from tests.support.close_vote import DECISION, MINUTES, finalise, find_seat, hold_meeting, mark, meeting_url
from tests.support.forms import submit_form
from tests.support.public_pages import open_public

pytestmark = pytest.mark.usefixtures("english", "cluster")
ABSENT = "Sara Ahmadi was first recorded as present, but was not present at the vote."
HELD = "With 3 of 5 voting members, the quorum of 3 was still met."
LOST = "With 2 of 5 voting members, the quorum of 3 was not met."
FIT = "No more votes are recorded than there were voters."
EXCESS = "More votes are recorded than there were voters."


@pytest.fixture
def meeting(db):
    return hold_meeting(present=4)


def adopt(meeting, votes_for=3, item=None, **fields):
    decision = build.decision(item or build.agenda_item(meeting), votes_for=votes_for, **fields)
    return services.adopt_decision(decision=decision, by=None)


def accept_note(client, note=""):
    finalise(client).form("note").submit({"note": note}).accepted()
    return Correction.objects.last().text_en


def reopen(by):
    services.take_back_step(meeting=Meeting.objects.get(), by=by, why="Attendance")


def test_like_changes_share_a_line(staff_client, meeting):
    for votes in (3, 4, 2):
        adopt(meeting, votes)
    adopt(meeting, None, by_majority=True)

    assert mark(staff_client, "Sara", "absent").text.count("The minutes contradict") == 1
    assert accept_note(staff_client).splitlines() == [
        f"Decisions 1403/01-01, 1403/01-03: {ABSENT} {HELD} {FIT}",
        f"Decision 1403/01-02: {ABSENT} {HELD} {EXCESS}",
        f"Decision 1403/01-04: {ABSENT} {HELD} The votes were not counted.",
    ]
    assert Decision.objects.adopted().count() == 4
    assert faults() == []
    assert open_findings("council.contradicted_decisions") == []


def test_pages_quote_the_note(staff_client, meeting):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    accept_note(staff_client, "A <b>wrong</b> tick.")
    submit_form(staff_client, meeting_url(), button="Publish the minutes")

    for path in (DECISION, MINUTES):
        assert f"{ABSENT} {HELD} {FIT} A <b>wrong</b> tick." in open_public(f"/en{path}").text
        assert "حد نصاب (۳ نفر) همچنان برقرار بود" in open_public(path).text


def test_added_seats_are_explained(staff_client, meeting):
    adopt(meeting)
    for _seat in range(4):
        build.attendance(meeting, build.seat(), status="absent")

    assert "first recorded with 4 of 5 voting members present and a quorum of 3. With 4 of 9" in accept_note(
        staff_client
    )


def test_confidential_item_names_nobody(staff_client, meeting):
    item = adopt(meeting).agenda_item
    adopt(meeting, None, item, by_majority=True, confidential_until=today())
    submit_form(staff_client, meeting_url(), {f"item-{item.pk}-interest": "Sara Ahmadi"})

    assert accept_note(staff_client) == (
        "Decisions 1403/01-01, 1403/01-02: The record of who was present and entitled to vote was corrected. "
        f"The quorum was still met. {FIT}"
    )
    assert "Sara" not in Correction.objects.get().text


def test_harmless_note_hides_no_lost_quorum(staff_client, meeting, staff):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    accept_note(staff_client, f"1403/01-01: {LOST} {EXCESS}")
    reopen(staff)

    assert "The minutes contradict" in mark(staff_client, "Reza", "absent").text
    assert accept_note(staff_client).endswith(f"{LOST} {EXCESS} This replaces the earlier note.")


def test_free_text_covers_no_later_change(staff_client, meeting, staff):
    adopt(meeting)
    finalise(staff_client)
    services.add_correction(meeting=meeting, text="1403/01-01: The hall was B.", by=staff)
    reopen(staff)
    mark(staff_client, "Sara", "absent")

    assert ABSENT in accept_note(staff_client)


def test_mistaken_note_is_withdrawn_once(staff_client, meeting, staff):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    accept_note(staff_client)
    for _time in range(2):
        reopen(staff)
        mark(staff_client, "Sara", "present")
        finalise(staff_client).accepted()

    assert Correction.objects.count() == 2
    assert "now agree with the vote as it was recorded. This replaces" in Correction.objects.last().text_en


def test_same_words_for_new_facts(staff_client, meeting, staff):
    adopt(meeting, confidential_until=today())
    for name in ("Sara", "Reza", "Mina"):
        mark(staff_client, name, "absent")
        accept_note(staff_client)
        reopen(staff)

    assert Correction.objects.count() == 3


def test_stale_page_shows_the_new_note(staff_client, meeting):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    form = finalise(staff_client).form("note")
    mark(staff_client, "Reza", "absent")

    page = form.submit({"note": "A wrong tick."})

    assert "have changed since you opened this page" in page.text
    assert LOST in page.text
    assert not Minutes.objects.exists()
    page.form("note").submit({}).accepted()
    assert Correction.objects.get().text_en.endswith(f"{LOST} {EXCESS}\nA wrong tick.")


def test_publisher_who_cannot_edit_gets_the_note(staff_client, meeting):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    staff_client.force_login(clerk("view_meeting", "publish_meeting", "add_correction"))

    page = finalise(staff_client)

    assert ABSENT in page.text
    assert "Revoke decision" not in page.text


def test_swapped_ticks_name_both(staff_client, meeting):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    mark(staff_client, "Leila", "present")

    assert f"{ABSENT} Leila Moradi was present and entitled to vote" in accept_note(staff_client)


def test_roll_call_lost_a_vote(staff_client, meeting):
    decision = build.decision(build.agenda_item(meeting))
    decision.votes.create(seat=find_seat("Sara"), choice="for")
    services.adopt_decision(decision=decision, by=None)
    submit_form(staff_client, meeting_url(), {f"item-{decision.agenda_item_id}-interest": "Sara Ahmadi"})

    note = accept_note(staff_client)

    assert "had an interest in the item. The roll call includes a vote" in note
    assert "Sara" not in note


def test_word_file_sets_her_words_apart(staff_client, meeting):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")
    accept_note(staff_client, "A wrong tick.")

    with ZipFile(BytesIO(staff_client.get(f"/en{MINUTES}minutes.docx").getvalue())) as file:
        paragraphs = file.read("word/document.xml").decode().split("</w:p>")

    assert [FIT in one for one in paragraphs if "A wrong tick." in one] == [False]


def test_editor_learns_that_its_form_was_saved(staff_client, meeting):
    adopt(meeting)
    mark(staff_client, "Sara", "absent")

    assert f"{meeting_url()}?saved=a1" in send(staff_client, meeting, act="move-confirmed", sent="a1").text
