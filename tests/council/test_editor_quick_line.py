"""The line at the foot: one sentence becomes a remark, a proposal, an action item, an item, text or a note."""

import re

import pytest
from django.contrib.auth import get_user
from django.urls import reverse

from council.models import ActionItem, AgendaItem, Attendance, Decision, Remark
from persian.jalali import to_gregorian
from tests.council.editing import shown, type_line
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("typed", "key", "text"),
    [
        ("صمت: همکاری می‌کنیم", "imt", "همکاری می‌کنیم"),
        ("استانداري: تأکید شد", "gov", "تأکید شد"),
        ("فنی و حرفه‌ای: آماده‌ایم", "tvto", "آماده‌ایم"),
    ],
)
def test_the_name_of_an_institution_makes_a_remark(desk, table, typed, key, text):
    type_line(desk, table, typed, follow=False)

    assert list(Remark.objects.values_list("institution__key", "text")) == [(key, text)]


def test_a_second_remark_of_one_institution_follows_the_first(desk, table):
    type_line(desk, table, "صمت: یک", follow=False)
    type_line(desk, table, "صمت: دو", follow=False)

    assert Remark.objects.get().text == "یک\nدو"


def test_the_word_decision_makes_a_proposal_also_by_consensus(desk, table):
    type_line(desk, table, "مصوبه: کارگروه بر پا شود", follow=False)
    type_line(desk, table, "مصوبه به اجماع: گزارش پذیرفته شد", follow=False)

    assert list(Decision.objects.order_by("pk").values_list("text", "by_consensus")) == [
        ("کارگروه بر پا شود", False),
        ("گزارش پذیرفته شد", True),
    ]


@pytest.mark.parametrize(
    ("typed", "owner", "due"),
    [
        ("پیگیری نایل ۱۵ تیر: فهرست", "محمود نایل", to_gregorian(1403, 4, 15)),
        ("پیگیری نایل تا ۱۴۰۳/۰۵/۰۱: فهرست", "محمود نایل", to_gregorian(1403, 5, 1)),
        ("پیگیری نایل چهارشنبه ۲۶ اردیبهشت ۱۴۰۳: فهرست", "محمود نایل", to_gregorian(1403, 2, 26)),
        ("پیگیری نایل 26/2/1403: فهرست", "محمود نایل", to_gregorian(1403, 2, 26)),
        ("پیگیری استانداری ۱ فروردین: فهرست", "استانداری خوزستان", to_gregorian(1404, 1, 1)),
        ("پیگیری صمت: فهرست", "اداره کل صنعت، معدن و تجارت", None),
        ("action نایل 15 Tir: فهرست", "محمود نایل", to_gregorian(1403, 4, 15)),
    ],
)
def test_the_word_action_names_owner_and_last_day(desk, table, typed, owner, due):
    type_line(desk, table, typed, follow=False)

    item = ActionItem.objects.get()
    name = item.seat.person if item.seat else item.institution.name
    assert (item.text, name, item.due_on) == ("فهرست", owner, due)


def test_the_word_item_makes_an_item_and_anything_else_is_text_of_the_minutes(desk, table):
    type_line(desk, table, "بند: دیدگاه نهادها", follow=False)
    type_line(desk, table, "ساعت ۹: گزارش داده شد", follow=False)

    assert list(AgendaItem.objects.order_by("order").values_list("title", "text")) == [
        ("بند یک", "ساعت ۹: گزارش داده شد"),
        ("دیدگاه نهادها", ""),
    ]


@pytest.mark.parametrize(("typed", "kind"), [("هزینه را نگویید", "note"), ("یادداشت: هزینه را نگویید", "auto")])
def test_a_note_goes_to_the_working_notes_and_never_to_the_minutes(desk, table, typed, kind):
    type_line(desk, table, typed, kind, follow=False)

    item = AgendaItem.objects.get()
    assert (item.text, item.notes) == ("", "هزینه را نگویید")


def test_a_note_is_called_private_before_it_is_added(desk, table):
    address = reverse("admin:council_meeting_understand", args=[table.pk])

    assert desk.post(address, {"c-text": "x", "c-kind": "note"}).json() == {"words": "یادداشت کاری، هرگز منتشر نمی‌شود"}
    assert desk.post(address, {"c-text": "x"}).json() == {"words": "متن صورت‌جلسه"}


@pytest.mark.parametrize(
    ("typed", "kind", "reason"),
    [
        ("", "auto", "بعد از دونقطه، متن را وارد کنید."),
        (
            "پیگیری ناشناس: کاری",
            "auto",
            "بین کلیدواژه و دونقطه، نام یک مسئول را وارد کنید؛ مانند «پیگیری استانداری ۱۵ تیر: …».",
        ),
        ("سخنی بی‌نام", "rem", "ابتدا نام نهاد و دونقطه را وارد کنید؛ مانند «صمت: …»."),
    ],
)
def test_a_line_that_is_not_complete_is_kept_with_what_to_add(desk, table, typed, kind, reason):
    response = type_line(desk, table, typed, kind)

    assert (response.context["refusals"], response.context["quick"]) == ([reason], typed)
    assert (Remark.objects.count(), ActionItem.objects.count()) == (0, 0)


def test_what_is_understood_is_said_before_it_is_added(desk, table):
    address = reverse("admin:council_meeting_understand", args=[table.pk])

    assert desk.post(address, {"c-text": "پیگیری نایل ۱۵ تیر: x"}).json() == {
        "words": "پیگیری، محمود نایل، ۱۵ تیر ۱۴۰۳"
    }
    assert desk.post(address, {"c-text": "صمت: x"}).json() == {"words": "نظر، اداره کل صنعت، معدن و تجارت"}
    assert (Remark.objects.count(), ActionItem.objects.count()) == (0, 0)


def test_after_a_new_item_the_work_goes_on_at_the_first_that_is_open(desk, table):
    """An item that is dealt with does not stay the one in work, else the next proposal would land on it."""
    table.agenda.update(state="done")

    response = type_line(desk, table, "بند: دیدگاه نهادها")

    (current,) = [line.item.title for line in response.context["board"].items if line.is_current]
    assert current == "دیدگاه نهادها"


def send_line(desk, meeting, text, sent="a1", **boxes):
    """As the script of the page does, which does not wait for the answer."""
    line = {"c-text": text, "c-item": meeting.agenda.first().pk, "sent": sent, "who": get_user(desk).pk}
    base = shown(desk, meeting)[1]
    return desk.post(reverse("admin:council_meeting_line", args=[meeting.pk]), {"base": base} | line | boxes)


def parts_of(response):
    """The parts besides the stage, the quorum and the agenda, which always come back."""
    parts = re.findall(r'<(?=[^>]*\sdata-part)[^>]*\sid="([\w-]+)"', response.json()["parts"])
    assert parts[:3] == ["desk", "quorum", "agenda"]
    return parts[3:]


def test_a_line_beside_the_page_is_answered_with_its_item_alone(desk, table):
    item, other = table.agenda.get(), build.agenda_item(table, title="بند دو")

    answer = send_line(desk, table, "صمت: همکاری می‌کنیم")

    box = f"rem-{item.pk}-{Remark.objects.get().institution_id}"
    assert (parts_of(answer), answer.json()["current"]) == ([f"item-{item.pk}", f"paper-{item.pk}"], item.pk)
    assert (box in answer.json()["base"], f"item-{other.pk}-text" in answer.json()["base"]) == (True, False)


def test_a_line_that_opens_an_item_moves_the_work_there_once_the_one_before_is_dealt_with(desk, table):
    old = table.agenda.get()
    table.agenda.update(state="done")

    answer = send_line(desk, table, "بند: دیدگاه نهادها", was=old.pk)

    new = table.agenda.get(title="دیدگاه نهادها")
    assert answer.json()["current"] == new.pk
    assert parts_of(answer) == [f"item-{old.pk}", f"paper-{old.pk}", f"item-{new.pk}", f"paper-{new.pk}"]


def test_with_the_attendance_typed_before_it_the_line_brings_back_the_whole_page(desk, table):
    seat = next(name for name in shown(desk, table)[0] if re.fullmatch(r"seat-\d+", name))

    answer = send_line(desk, table, "متن", **{seat: "present"})

    item = table.agenda.get()
    around = ["closing-fields", "roll", "earlier", "newitem", f"item-{item.pk}", "paper-head", f"paper-{item.pk}"]
    assert parts_of(answer) == [*around, "paper-foot"]
    assert (Attendance.objects.get().status, item.text) == ("present", "متن")


def test_a_line_that_is_refused_beside_the_page_writes_nothing_at_all(desk, table):
    text = f"item-{table.agenda.get().pk}-text"

    answer = send_line(desk, table, "پیگیری ناشناس: کاری", **{text: "نوشته"})

    reason = "بین کلیدواژه و دونقطه، نام یک مسئول را وارد کنید؛ مانند «پیگیری استانداری ۱۵ تیر: …»."
    assert (answer.status_code, answer.json()) == (422, {"refusals": [reason]})
    assert table.agenda.get().text == ""


def test_a_box_that_needs_to_be_seen_stops_the_line_until_the_page_is_sent(desk, table):
    title = f"item-{table.agenda.get().pk}-title"

    answers = [send_line(desk, table, "متن", **{title: ""}), send_line(desk, table, "متن", who="0")]

    assert [(answer.status_code, answer.json()) for answer in answers] == [(422, {}), (422, {})]
    assert table.agenda.get().text == ""


def test_a_line_whose_answer_was_lost_is_written_once(desk, table):
    answers = [send_line(desk, table, "متن"), send_line(desk, table, "متن"), send_line(desk, table, "متن", sent="b2")]

    assert [answer.status_code for answer in answers] == [200, 200, 200]
    assert table.agenda.get().text == "متن\nمتن"
