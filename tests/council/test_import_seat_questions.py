"""A list of the council is asked about where it has two readings."""

import pytest

from council.models import Seat
from tests.spreadsheets.importers import Wizard, stored
from tests.spreadsheets.workbooks import Page
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = "1403/02/01"
HEADS = ["نام", "نقش", "حق رأی", "از"]


def member(name, role="فعال خوشه"):
    return [name, role, "بله", DAY]


def labels(wizard):
    return [" ".join(label.text_content().split()) for label in wizard.document.xpath("//main//div/label[@for]")]


def test_each_job_title_has_its_answer(staff_client):
    rows = [["نام", "سمت", "حق رأی", "از"], member("سارا", "رئیس"), member("جواد", "رئیس"), member("مینا")]
    wizard = Wizard(staff_client, "seats", rows)

    assert wizard.selected == ["", "", ""]
    assert wizard.choose("actor", "chair").accept() == [
        ("سارا", "chair", True),
        ("جواد", "actor", True),
        ("مینا", "actor", True),
    ]


def test_job_title_is_not_remembered(staff_client):
    heads = ["نام", "سمت", "حق رأی", "از"]
    Wizard(staff_client, "seats", [heads, member("سارا", "مدیرعامل")]).choose("chair").write()

    assert Wizard(staff_client, "seats", [heads, member("جواد", "مدیرعامل")]).selected == [""]


def test_clear_heading_needs_no_question(staff_client):
    wizard = Wizard(staff_client, "seats", [["نام", "سمت در شورا", "حق رأی", "از"], member("سارا", "رئیس")])

    assert not wizard.questions


def test_row_may_be_no_member(staff_client):
    wizard = Wizard(staff_client, "seats", [["نام", "سمت", "حق رأی", "از"], member("جواد", "مهمان"), member("مینا")])

    assert wizard.choose("none").accept() == [("مینا", "actor", True)]


def test_vote_is_asked_without_a_column(staff_client):
    rows = [["نام", "نقش", "از"], ["سارا", "رئیس", DAY], ["جواد", "observer", DAY]]

    assert Wizard(staff_client, "seats", rows).choose("yes", "", "no").accept() == [
        ("سارا", "chair", True),
        ("جواد", "observer", False),
    ]


@pytest.mark.parametrize(
    "words", ["بلاتصدی", "معرفی نشده", "متعاقباً معرفی می‌شود", "نماینده اداره کار", "Vacant", "TBD"]
)
def test_words_for_a_vacant_seat_are_asked_about(staff_client, words):
    rows = [["نام", "نقش", "حق رأی", "از"], [words, "actor", "بله", DAY], ["سارا خالیدی", "actor", "بله", DAY]]
    wizard = Wizard(staff_client, "seats", rows)

    assert wizard.selected == [""]
    assert wizard.choose("no-name").accept() == [("سارا خالیدی", "actor", True)]


def test_such_words_may_be_a_name(staff_client):
    rows = [["نام", "نقش", "حق رأی", "از"], ["علی نماینده معرفی", "actor", "بله", DAY]]

    assert len(Wizard(staff_client, "seats", rows).choose("name").accept()) == 1


def test_repeated_words_that_are_no_name_leave_out_all_their_rows(staff_client):
    rows = [["نام", "نقش", "حق رأی", "از"], *[["در دست اقدام", "actor", "بله", DAY]] * 3, ["سارا", "actor", "بله", DAY]]

    assert Wizard(staff_client, "seats", rows).choose("", "no-name").accept() == [("سارا", "actor", True)]


def test_vacant_seat_can_be_left_out(staff_client):
    rows = [["نام", "نقش", "از"], ["فرد مورد نظر اداره", "actor", DAY], ["سارا", "actor", DAY]]

    assert Wizard(staff_client, "seats", rows).choose("yes", "none").accept() == [("سارا", "actor", True)]


def test_questions_share_a_page(staff_client):
    wizard = Wizard(staff_client, "seats", [["نام", "سمت", "نهاد"], ["سارا", "مدیرعامل", "بانک ملت"]])

    assert labels(wizard)[:4] == [
        "Row 2: What is the role of “سارا” in the council?",
        "Row 2: Does “سارا” have a vote?",
        "Start date",
        "نهاد: بانک ملت in 1 row",
    ]


def test_questions_are_grouped_by_subject(staff_client):
    wizard = Wizard(staff_client, "seats", [["نام", "از"], ["سارا", DAY], ["جواد", DAY]])

    assert labels(wizard) == [
        "The role of all members",
        "Row 2: What is the role of “سارا” in the council?",
        "Row 3: What is the role of “جواد” in the council?",
        "Do all members have a vote?",
        "Row 2: Does “سارا” have a vote?",
        "Row 3: Does “جواد” have a vote?",
    ]


@pytest.mark.parametrize(("answer", "count"), [("=رضا کیان", 2), ("another", 3)])
@pytest.mark.parametrize("name", ["مهندس رضا کیان", "آقای کیان"])
def test_similar_name_is_asked_about(staff_client, name, answer, count):
    build.seat("رضا کیان")
    Wizard(staff_client, "seats", [HEADS, member(name), member("مینا راد")]).choose(answer).write()

    assert Seat.objects.count() == count


def test_one_person_in_two_rows_is_refused(staff_client):
    wizard = Wizard(staff_client, "seats", [HEADS, member("رضا کیان"), member("دکتر رضا کیان")]).choose("=رضا کیان")

    assert [row for row, _head, _why in wizard.problems] == [3]


def test_substitutes_number_is_not_taken(staff_client):
    rows = [[*HEADS, "موبایل (اصلی)", "موبایل (جانشین)"], [*member("سارا"), "", "09120000209"]]
    rows.append([*member("مینا"), "09120000202", ""])
    Wizard(staff_client, "seats", rows).choose("0").write()

    assert dict(Seat.objects.values_list("person", "mobile")) == {"سارا": "", "مینا": "+989120000202"}


def test_unknown_column_is_asked_about(staff_client):
    bank = build.institution("bank", "بانک ملت")
    wizard = Wizard(staff_client, "seats", [[*HEADS, "دستگاه متبوع"], [*member("سارا"), "بانک ملت"]])

    assert wizard.form("write") is None
    wizard.press("answer", {"column-0-4": "institution"}).write()
    assert Seat.objects.get().institution == bank


def test_former_member_is_left_out(staff_client):
    rows = [[*HEADS, "وضعیت"], [*member("سارا"), "مستعفی"], [*member("مینا"), "فعال"]]

    assert Wizard(staff_client, "seats", rows).choose("skip", "import").accept() == [("مینا", "actor", True)]


def test_guests_below_a_subheading_are_left_out(staff_client):
    page = Page([HEADS, member("سارا"), ["مدعوین"], member("مینا")], merged=["A3:D3"])

    assert Wizard(staff_client, "seats", page).choose("skip").accept() == [("سارا", "actor", True)]


def test_unmerged_subheading_is_asked_about(staff_client):
    wizard = Wizard(staff_client, "seats", [HEADS, member("سارا"), ["مدعوین"], member("مینا")])

    assert wizard.choose("subheading").choose("skip").accept() == [("سارا", "actor", True)]


def test_count_below_is_asked_about(staff_client):
    wizard = Wizard(staff_client, "seats", [HEADS, member("سارا"), ["تعداد اعضا: ۱ نفر"]])

    assert wizard.choose("skip").accept() == [("سارا", "actor", True)]


def test_name_needs_letters(staff_client):
    Wizard(staff_client, "seats", [HEADS, member(0), member("سارا")]).write()

    assert stored("seats") == [("سارا", "actor", True)]


def test_name_is_read_whole(staff_client):
    heads = ["نام", "نام خانوادگی", "نام و نام خانوادگی", *HEADS[1:]]
    rows = [heads, ["سارا", "نیک", *member("نیک سارا")], ["رضا", "کیان", *member("")]]

    assert [seat[0] for seat in Wizard(staff_client, "seats", rows).accept()] == ["نیک سارا", "رضا کیان"]
