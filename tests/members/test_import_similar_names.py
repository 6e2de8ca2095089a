"""A later list that writes a firm's name in a longer or shorter form does not admit it twice."""

from unittest.mock import patch

import pytest
from django.urls import reverse

from filing.models import ImportBatch
from members.domain import similar_names
from members.importing.checking import NAME_KEPT, check_file
from members.importing.undo import UndoFirms
from members.models import Firm
from members.services.duplicates import possible_duplicates
from members.services.staff_entry import edit_member
from spreadsheets.importing.undo import undo_import
from tests.members import build_firms
from tests.members.build_sheets import csv_bytes
from tests.spreadsheets.importers import Wizard
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
SHORT, LONG = "رایانه نمونه الف", "شرکت مهندسی رایانه نمونه الف"
NUMBER, OTHER_NUMBER = build_firms.entity_id(900_001), build_firms.entity_id(900_002)
HEADS = ["Size", "Company", "National ID", "Contact phone", "Tracking code"]
PHONE = "09161234567"


def content(*rows):
    return csv_bytes([["small", *row] for row in rows], HEADS[: len(rows[0]) + 1])


def check(*rows, **answers):
    return check_file(content(*rows), "firms.csv", answers=answers)


def asked(checked):
    assert not checked.problems
    return sorted(question["there"] for question in checked.questions.get("alike", []))


def member(name=SHORT, national_id=None, **fields):
    return build_firms.firm(name, national_id=national_id, **fields)


def boxes(wizard):
    return wizard.document.xpath("//input[@value='same']/@name")


@pytest.fixture
def send(client, staff):
    """Each file ends differently, because the same upload twice is one import."""
    client.force_login(staff)
    endings = (b"\r\n" * count for count in range(9))
    return lambda *rows: Wizard(client, "firms", content(*rows) + next(endings), "firms.csv")


@pytest.mark.parametrize(
    ("stored", "typed", "is_asked"),
    [
        ((SHORT, None), (LONG, NUMBER), True),
        ((SHORT, NUMBER), (LONG, ""), True),
        ((LONG, None), (SHORT, NUMBER), True),
        ((LONG, NUMBER), (SHORT, ""), True),
        ((LONG, None), (SHORT, ""), True),
        ((SHORT, OTHER_NUMBER), (LONG, NUMBER), False),
        ((SHORT, OTHER_NUMBER), (SHORT, NUMBER), True),
        (("رایانه", None), ("مهندسی رایانه", NUMBER), True),
        (("نمونه", None), (LONG, NUMBER), False),
        (("رایانه نمونه ب", None), (LONG, NUMBER), False),
    ],
)
def test_import_and_review_share_the_rule(stored, typed, is_asked):
    member(*stored)
    checked = check(typed)
    assert asked(checked) == [stored[0]] * is_asked
    assert possible_duplicates(checked.rows[0].as_typed).exists() is is_asked


def test_adding_the_shorter_name_asks(client, staff):
    member(LONG, NUMBER)
    client.force_login(staff)
    page = submit_form(client, reverse("admin:members_firm_add"), {"name": SHORT, "size": "small"})
    assert "A similar member already exists" in page.text


def test_every_member_and_application_is_asked_about():
    for state in Firm.State.values:
        member(f"{SHORT} {state}", state=state)
    states = ["active", "applied", "more_information", "suspended"]
    assert asked(check([SHORT, NUMBER])) == [f"{SHORT} {state}" for state in states]


@pytest.mark.parametrize("state", ["member", "imported", "edited"])
@pytest.mark.parametrize("name", [LONG, f"شرکت {SHORT}", SHORT.replace(" ", "\u200c"), "فناوران دز"])
def test_match_gains_number_and_keeps_name(send, staff, state, name):
    first = send([SHORT, "", PHONE]).press("write")
    if state == "member":
        first.press("approve")
    elif state == "edited":
        edit_member(firm=Firm.objects.get(), values={"city": "Yazd"}, by=staff, seen=0)
    later = send([name, NUMBER, PHONE]).press("answer", {"alike-2": "same"})
    if state == "imported":
        assert f"Row 2: {NAME_KEPT}" in later.items("notes")
    else:
        assert "open its page: Name of the firm." in later.items("skipped")[0]
    later.write()
    assert list(Firm.objects.values_list("name", "national_id")) == [(SHORT, NUMBER)]
    assert check([name, NUMBER, PHONE]).counts == {"new": 0, "changed": 0, "unchanged": 1}


def test_applications_number_can_be_undone(send, staff):
    firm = member(state="more_information")
    wizard = send([LONG, NUMBER])
    wizard.press("answer", dict.fromkeys(boxes(wizard), "same")).write()
    assert Firm.objects.get(national_id=NUMBER) == firm
    batch = ImportBatch.objects.get()
    undo_import(undo=UndoFirms(batch.subject), batch=batch, by=staff, reason="Wrong file")
    assert Firm.objects.get().national_id is None


def test_members_number_needs_a_similar_name():
    member(SHORT, NUMBER)
    assert not check([LONG, NUMBER]).problems
    assert check(["فناوران دز", NUMBER]).problems


def test_file_corrects_its_numbered_application(send):
    send([SHORT, NUMBER]).write()
    send([LONG, NUMBER]).write()
    assert Firm.objects.get().name == LONG


def test_export_code_renames_an_application(send):
    send([SHORT]).write()
    send([LONG, "", "", Firm.objects.get().tracking_code]).write()
    assert Firm.objects.get().name == LONG


def test_same_is_answered_singly(send):
    member(), member("مهندسی رایانه")
    assert len(asked(check([LONG, NUMBER], alike={"*": "same"}))) == 2
    wizard = send([LONG, NUMBER])
    first, second = boxes(wizard)
    assert "For each row, specify" in wizard.press("answer", {"alike-*": "same"}).text()
    assert "can match only one" in wizard.press("answer", {first: "same", second: "same"}).text()
    wizard.post({"act": "answer", "alike-*": "other", second: "same"})
    wizard.write()
    assert dict(Firm.objects.values_list("name", "national_id")) == {SHORT: None, "مهندسی رایانه": NUMBER}


def test_different_is_answered_for_all(send):
    member()
    wizard = send(*([f"{LONG} {number}"] for number in range(10, 52)))
    assert "More questions follow" in wizard.text()
    wizard.press("answer", {"alike-*": "other"}).write()
    assert Firm.objects.count() == 43


def test_member_added_after_the_preview_is_asked_about(send):
    wizard = send([LONG, NUMBER])
    member()
    assert len(boxes(wizard.press("write"))) == 1


def test_similar_new_rows_are_asked_about():
    [question] = check([SHORT, NUMBER, PHONE], [LONG, "", PHONE]).layout.missing

    assert question.title == f"Row 3: Is “{LONG}” the same firm as “{SHORT}” in row 2?"


def test_numbered_rows_are_different_firms():
    assert not check([SHORT, NUMBER], [LONG, OTHER_NUMBER]).questions


@pytest.mark.parametrize(
    ("rows", "answer", "names"),
    [
        ([[LONG], [SHORT]], "same", [LONG]),
        ([[LONG, "", PHONE], [SHORT, NUMBER, PHONE]], "same", [SHORT]),
        ([[LONG], [SHORT]], "other", [LONG, SHORT]),
    ],
)
def test_similar_new_rows_follow_the_answer(rows, answer, names):
    checked = check(*rows, values={"row_similar_all": answer})

    assert [row.name for row in checked.rows] == names
    assert not checked.questions


def test_producers_are_not_matched_by_part():
    build_firms.allow_producers()
    build_firms.producer("Maryam Ahmadi")
    firm = member("Ahmadi")
    people = csv_bytes([["Sara Ahmadi", PHONE], ["Sara Ahmadian", "09169990000"]], ["Company", "Contact phone"])
    checked = check_file(people, "people.csv")
    assert asked(checked) == []
    assert not [one for one in checked.layout.missing if "similar" in one.name]
    assert asked(check(["Maryam Ahmadi Carpets", NUMBER])) == ["Ahmadi"]
    assert not possible_duplicates(firm)


def test_producer_keeps_its_name():
    build_firms.allow_producers()
    build_firms.producer("Sara Ahmadi", contact_phone=PHONE)
    people = csv_bytes([["Sara Ahmadian", PHONE]], ["Company", "Contact phone"])
    checked = check_file(people, "people.csv", answers={"alike": {"2": "same"}})
    assert checked.counts == {"new": 0, "changed": 0, "unchanged": 1}
    assert "“Sara Ahmadi” keeps its details" in " ".join(checked.layout.skipped)


@pytest.mark.parametrize("count", [2, 20])
def test_queries_do_not_grow_with_matches(django_assert_num_queries, count):
    firms = [member(f"{SHORT} {10 + number}") for number in range(count)]
    answers = {f"{row}/{firm.pk}": "same" for row, firm in enumerate(firms, 2)}
    with django_assert_num_queries(7):
        checked = check(*([f"مهندسی {firm.name}"] for firm in firms), alike=answers)
    assert checked.counts["unchanged"] == count


@pytest.mark.parametrize(
    "typed", [{"legal_kind": "producer", "contact_phone": PHONE}, {"legal_kind": "guild", "licence_number": "1234567"}]
)
def test_member_form_reads_the_legal_type(client, staff, typed):
    build_firms.allow_producers()
    member("Sara Ahmadi Carpets", NUMBER)
    client.force_login(staff)
    submit_form(client, reverse("admin:members_firm_add"), {"name": "Sara Ahmadi", "size": "small"} | typed).accepted()


def test_list_of_names_and_mobiles_is_asked_about():
    member()
    assert asked(check_file(csv_bytes([[LONG, PHONE]], ["Company", "Contact phone"]), "firms.csv")) == [SHORT]


def test_number_is_gained_when_the_size_is_not_given(client, staff):
    member()
    client.force_login(staff)
    wizard = Wizard(client, "firms", [["Company", "Licence"], [LONG, "1234567"]])
    wizard.press("answer", dict.fromkeys(boxes(wizard), "same")).write()
    assert list(Firm.objects.values_list("name", "licence_number")) == [(SHORT, "1234567")]


@pytest.mark.parametrize("alike", [{}, {"*": "other"}])
def test_common_word_is_not_compared_pair_by_pair(alike):
    for number in range(10, 30):
        member(f"{SHORT} {number}")
    rows = [["رایانه", build_firms.entity_id(900_000 + number)] for number in range(20)]
    with patch.object(similar_names, "has_similar_name", wraps=similar_names.has_similar_name) as compare:
        check(*rows, alike=alike)
    assert compare.call_count == (20 if alike else 3 * 20 + 17)


def test_later_pages_ask_the_rest(send):
    member(), member("مهندسی رایانه")
    wizard = send(*([f"{LONG} {number}"] for number in range(10, 35)))
    wizard.press("answer", dict.fromkeys(boxes(wizard), "other"))
    assert len(boxes(wizard)) == 10
