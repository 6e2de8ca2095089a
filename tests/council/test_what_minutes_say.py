"""What real minutes say besides: who presided, the end, the next meeting, who was online, who spoke, why not."""

import datetime as dt
import re

import pytest

from council import services
from council.domain.minutes.canonical import minutes_document
from council.models import AgendaItem, Comment, Decision, Interest, Meeting, Minutes, Remark, Seat
from persian.jalali import today
from tests.council.build_minutes import rich_meeting
from tests.council.build_proposals import publish
from tests.council.editing import errors, post, send, shown, type_line
from tests.council.pdf_text import text_of as pdf_text
from tests.reports.shown import section
from tests.support import build
from tests.support.responses import compact_html
from tests.support.word_text import Word

pytestmark = pytest.mark.django_db
PATH = "/council/meetings/1403-02/"
WHOLE = r"(?<![\w\u200c])\w+(?![\w\u200c])"  # words without a ZWNJ, at which the text of a PDF is cut


@pytest.fixture
def full(desk, facilitator):
    """A meeting of which everything is said that few meetings have to say, typed into the editor and published."""
    meeting = rich_meeting(state=Meeting.State.HELD, by=facilitator)
    deputy, late = Seat.objects.get(person="علی رضایی"), Seat.objects.get(person="سارا امینی")
    first, _second = meeting.agenda.order_by("order")
    third = build.agenda_item(meeting, title="آیین‌نامه")
    fourth = build.agenda_item(meeting, title="تفاهم‌نامه")
    build.decision(fourth, text="تفاهم‌نامه امضا شود.")
    post(
        desk,
        meeting,
        **{
            "meeting-presider": deputy.pk,
            "meeting-ended_at": "12:15",
            "meeting-next_on": "۱۴۰۳/۰۴/۲۰",
            "meeting-next_place": "استانداری",
            f"seat-{late.pk}-online": "1",
            f"item-{first.pk}-said": "رئیس: زمان‌بندی رعایت شود.\nرضا پورامین: کارگاه آماده است.",
            f"item-{first.pk}-interest": "امینی",
            f"item-{third.pk}-why": "متن آماده نبود.",
        },
    )
    post(desk, meeting, act=f"shelve-{third.pk}")
    decision = Decision.objects.get(text="تفاهم‌نامه امضا شود.")
    post(desk, meeting, act=f"defer-{decision.pk}", **{f"dec-{decision.pk}-why": "نظر حقوقی لازم است."})
    publish(meeting)
    return meeting


SAID = [
    "۱۰:۳۰ تا ۱۲:۱۵",
    "۲۰ تیر ۱۴۰۳، استانداری",
    "آنلاین",
    "زمان‌بندی رعایت شود.",
    "رضا پورامین",
    "کارگاه آماده است.",
    "اعضایی که در این بند اعلام تعارض منافع کردند و رأی ندادند: سارا امینی",
    "خارج‌شده از دستور",
    "متن آماده نبود.",
    "نظر حقوقی لازم است.",
]


def test_page_pdf_and_word_file_say_what_was_typed_into_the_editor(client, full):
    page = compact_html(client.get(PATH))
    client.logout()
    pdf = pdf_text(client.get(f"{PATH}minutes.pdf").content)
    word = Word(client.get(f"{PATH}minutes.docx").content).text()

    assert [words for words in SAID if words not in page] == []
    assert [words for words in SAID if words not in " ".join(word.split())] == []
    assert "علی رضایی رئیس جلسه" in section(client.get(PATH), "facts").text
    parts = [part for words in SAID for part in re.findall(WHOLE, words)]
    assert parts
    assert [part for part in parts if part not in pdf] == []


def test_the_frozen_document_names_them_and_goes_on_matching_the_rows(full):
    document = Minutes.objects.get().document
    first, _second, third, fourth = document["agenda"]

    assert document["meeting"]["presider"]["person"] == "علی رضایی"
    ended = [document["meeting"][name] for name in ("ended_at", "next_on", "next_place")]
    assert ended == ["12:15", "2024-07-10", "استانداری"]
    assert [row.get("is_online") for row in document["attendance"]] == [None, None, True, None, None]
    assert [(row["seat"] and row["seat"]["role"], row["person"], row["text"]) for row in first["statements"]] == [
        ("chair", "", "زمان‌بندی رعایت شود."),
        (None, "رضا پورامین", "کارگاه آماده است."),
    ]
    assert [row["seat"]["person"] for row in first["interests"]] == ["سارا امینی"]
    assert (third["state"], third["why"]) == ("withdrawn", "متن آماده نبود.")
    assert (fourth["decisions"][0]["state"], fourth["decisions"][0]["reason"]) == ("deferred", "نظر حقوقی لازم است.")
    assert document == minutes_document(Meeting.objects.get())


def test_an_ordinary_meeting_has_the_document_that_it_always_had():
    rich_meeting()
    text = str(Minutes.objects.get().document)

    names = ["ended_at", "next_on", "is_online", "statements", "interests", "'why'", "'reason'"]
    assert [name for name in names if name in text] == []


def test_nobody_has_to_say_that_the_chair_presided(facilitator):
    meeting = rich_meeting(state=Meeting.State.HELD, presider=None)

    services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)

    assert Meeting.objects.get().presider.person == "زهرا کریمی"


@pytest.mark.parametrize("fields", [{"status": "absent"}, {"by_alternate": "مریم صالحی"}])
def test_a_chair_who_was_not_there_in_person_presided_over_nothing(desk, facilitator, fields):
    meeting = build.meeting()
    build.attendance(meeting, build.seat())
    build.attendance(meeting, build.seat(role="chair"), **fields)

    page = desk.get(f"/admin/council/meeting/{meeting.pk}/board/")
    services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)

    assert "رئیس شخصاً حضور نداشته است. مشخص کنید چه کسی جلسه را اداره کرده است." in page.text
    assert Meeting.objects.get().presider is None


@pytest.mark.parametrize(
    ("box", "typed", "reason"),
    [
        ("meeting-ended_at", "9", "ساعت پایان باید بعد از ساعت شروع و در همان روز باشد."),
        ("meeting-next_on", "1403/02/26", "تاریخ جلسه بعدی باید بعد از تاریخ این جلسه باشد."),
    ],
)
def test_an_end_before_the_beginning_and_a_next_meeting_before_this_one_are_refused(desk, table, box, typed, reason):
    Meeting.objects.update(starts_at=dt.time(10))

    answer = send(desk, table, **{box: typed})

    assert errors(answer) == {box: [reason]}
    assert Meeting.objects.values_list("ended_at", "next_on").get() == (None, None)


def test_the_form_of_the_next_meeting_begins_with_the_day_and_place_that_were_agreed_on(desk, table):
    day = today() + dt.timedelta(days=20)
    Meeting.objects.update(next_on=day, next_place="استانداری")

    form = desk.get("/admin/council/meeting/add/").context["adminform"].form

    assert (form.initial["held_on"], form.initial["place"]) == (day, "استانداری")


# Who spoke for themselves ------------------------------------------------------
def test_the_quick_line_knows_members_by_name_and_by_role(desk, table):
    build.seat("زهرا کریمی", Seat.Role.CHAIR)

    type_line(desk, table, "نایل: کارگاه آماده است", follow=False)
    type_line(desk, table, "رئیس: تشکر کرد", follow=False)
    type_line(desk, table, "پورامین: گزارش داد", kind="rem", follow=False)

    assert list(Remark.objects.values_list("seat__person", "person", "text")) == [
        ("محمود نایل", "", "کارگاه آماده است"),
        ("زهرا کریمی", "", "تشکر کرد"),
        (None, "پورامین", "گزارش داد"),
    ]


def test_a_statement_whose_line_is_emptied_goes_and_the_others_keep_their_rows(desk, table):
    item = table.agenda.get()
    box = f"item-{item.pk}-said"
    post(desk, table, **{box: "نایل: یک\nمهمان: دو"})
    kept = Remark.objects.get(text="دو").pk

    assert shown(desk, table)[0][box] == "محمود نایل: یک\nمهمان: دو"
    post(desk, table, **{box: "مهمان: دو\nنایل: سه"})

    assert list(Remark.objects.order_by("pk").values_list("text", flat=True)) == ["دو", "سه"]
    assert Remark.objects.get(text="دو").pk == kept


def test_a_statement_without_a_speaker_stays_in_its_box_with_what_to_write(desk, table):
    box = f"item-{table.agenda.get().pk}-said"

    answer = send(desk, table, **{box: "سخنی بی‌نام"})

    assert errors(answer) == {box: ["هر سطر را به شکل «نام: اظهارات» وارد کنید."]}
    assert Remark.objects.count() == 0


def test_a_comment_of_a_member_without_an_institution_becomes_what_they_said(facilitator, table):
    seat = Seat.objects.get(person="محمود نایل")
    written = Comment.objects.create(agenda_item=table.agenda.get(), seat=seat, text="سخن\nدیگر")

    services.take_over_comment(comment=written, by=facilitator)

    assert list(Remark.objects.values_list("seat", "text")) == [(seat.pk, "سخن دیگر")]


# Why not -----------------------------------------------------------------------
def test_an_item_that_was_taken_off_does_not_come_back_and_one_that_was_put_off_does(facilitator, table):
    build.agenda_item(table, title="موکول", state="postponed")
    build.agenda_item(table, title="برداشته", state="withdrawn")
    later = build.meeting(held_on=table.held_on + dt.timedelta(days=30), state="draft")

    services.carry_over(meeting=later, by=facilitator)

    assert list(later.agenda.values_list("title", flat=True)) == ["بند یک", "موکول"]


def test_the_reason_goes_when_a_proposal_is_taken_up_again(facilitator, table):
    decision = build.decision(table.agenda.get())

    services.settle_decision(decision=decision, state="deferred", by=facilitator, why="آماده نبود")
    assert Decision.objects.get().reason == "آماده نبود"
    services.settle_decision(decision=decision, state="proposed", by=facilitator)

    assert Decision.objects.get().reason is None


def test_what_was_said_before_a_confidential_decision_is_as_confidential(client, facilitator):
    meeting = rich_meeting(state=Meeting.State.HELD, by=facilitator)
    item = AgendaItem.objects.get(title="بودجه")
    there = build.attendance(meeting, build.seat(is_voting=False))
    Interest.objects.create(agenda_item=item, attendance=there)
    Remark.objects.create(agenda_item=item, seat=there.seat, text="زمین همسایه از من است.")
    publish(meeting)

    page = client.get(PATH).text

    assert "زمین همسایه از من است." not in page
    assert "در این بند اعلام تعارض منافع" not in page
