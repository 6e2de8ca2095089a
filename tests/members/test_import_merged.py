"""A list from before a merge does not bring the duplicate back."""

import datetime as dt

import pytest

from members.importing.checking import check_file
from members.models import Firm
from members.services.leaving import leave_cluster
from members.services.merging import merge_firms
from tests.members import build_firms
from tests.members.staff_pages import browser_of, url
from tests.spreadsheets.importers import Wizard

pytestmark = pytest.mark.usefixtures("english", "cluster")
KEPT, DROPPED, THIRD = (build_firms.entity_id(number) for number in (900_001, 900_002, 900_003))
HEADS = "Company,National ID,City"


@pytest.fixture
def firm(staff):
    """“Looms” has taken in “Karun Weaving”."""
    kept = build_firms.firm("Looms", national_id=KEPT, city="Yazd")
    merge_firms(keep=kept, duplicate=build_firms.firm("Karun Weaving", national_id=DROPPED, city="Ahvaz"), by=staff)
    return Firm.objects.get(pk=kept.pk)


def content(*lines):
    return "\n".join([HEADS, *lines]).encode()


def check(by, *lines, **answers):
    return check_file(content(*lines), "firms.csv", answers=answers, by=by)


def outcome(checked):
    assert not checked.problems
    assert not checked.questions
    return [(row.there, row.action) for row in checked.rows]


def asked(checked):
    return [question["there"] for question in checked.questions["alike"]]


def test_same_list_adds_nobody(client, staff):
    client.force_login(staff)
    lines = content(f"Looms,{KEPT},Yazd", f"Karun Weaving,{DROPPED},Ahvaz")
    first = Wizard(client, "firms", lines, "a.csv")
    first.write()
    first.press("approve")
    kept, duplicate = Firm.objects.order_by("pk")
    browser_of(staff).open(url("admin:members_firm_merge", kept.pk), {"duplicate": duplicate.pk}).form("seen").submit()

    second = Wizard(client, "firms", lines + b"\n", "a.csv")
    [skipped] = second.items("skipped")
    second.write()

    assert skipped.startswith("Row 3: “Looms” keeps its details")
    assert skipped.endswith("City.")
    assert list(Firm.objects.order_by("pk").values_list("state", "city")) == [("active", "Yazd"), ("merged", "Ahvaz")]


@pytest.mark.parametrize("row", [f"Karun Weaving,{DROPPED},", f"Karun Weaving,{KEPT},", f"Looms,{DROPPED},"])
def test_former_name_and_number_match(staff, firm, row):
    assert outcome(check(staff, row)) == [(firm, "unchanged")]


@pytest.mark.parametrize("row", [f"Dez Dairy,{DROPPED},", f"Karun Weaving,{THIRD},", "Karun Weaving,,"])
def test_one_of_them_is_asked(staff, firm, row):
    assert asked(check(staff, row)) == ["Looms"]
    assert outcome(check(staff, row, alike={f"2/{firm.pk}": "same"})) == [(firm, "unchanged")]
    assert outcome(check(staff, row, alike={"*": "other"})) == [(None, "new")]


def test_dropped_number_can_be_another_firms(staff, firm):
    owner = build_firms.firm("Dez Dairy", national_id=DROPPED)
    checked = check(staff, f"Karun Weaving,{DROPPED},", f"Dez Dairy,{DROPPED},")
    assert outcome(checked) == [(firm, "unchanged"), (owner, "unchanged")]


def test_chain_of_merges_is_followed(staff, firm):
    last = build_firms.firm("Textile House", national_id=THIRD)
    merge_firms(keep=last, duplicate=firm, by=staff)
    checked = check(staff, f"Looms,{KEPT},", f"Karun Weaving,{DROPPED},", f"Textile House,{THIRD},")
    assert outcome(checked) == [(last, "unchanged")] * 3


def test_replaced_name_and_number_match(staff):
    kept = build_firms.firm("Looms", national_id=KEPT)
    choices = {"detail-name": "duplicate", "detail-legal_kind": "duplicate"}
    merge_firms(keep=kept, duplicate=build_firms.firm("Karun Weaving"), by=staff, choices=choices)
    assert outcome(check(staff, f"Looms,{KEPT},")) == [(kept, "unchanged")]


def test_records_without_numbers_match(staff):
    kept, duplicate = (build_firms.firm(name, national_id=None) for name in ("Looms", "Karun Weaving"))
    merge_firms(keep=kept, duplicate=duplicate, by=staff)
    assert outcome(check(staff, "Looms,,", "Karun Weaving,,")) == [(kept, "unchanged")] * 2


def test_merged_producers_match(staff):
    build_firms.allow_producers()
    kept, duplicate = build_firms.producer("Sara Nouri"), build_firms.producer("S. Nouri")
    merge_firms(keep=kept, duplicate=duplicate, by=staff)
    lines = f"نام و نام خانوادگی,موبایل\nS. Nouri,{duplicate.contact_phone}".encode()
    assert outcome(check_file(lines, "a.csv", by=staff)) == [(kept, "unchanged")]


def test_firm_that_left_stays_away(staff, firm):
    leave_cluster(firm=firm, by=staff)
    checked = check(staff, f"Looms,{KEPT},Yazd", f"Karun Weaving,{DROPPED},Ahvaz")
    assert outcome(checked) == [(firm, "unchanged")] * 2
    assert [row.number for row in checked.former] == [2, 3]


def test_blank_is_filled_once(client, staff):
    kept = build_firms.firm("Looms", national_id=KEPT, city="")
    merge_firms(keep=kept, duplicate=build_firms.firm("Karun Weaving", national_id=DROPPED, city=""), by=staff)
    client.force_login(staff)
    Wizard(client, "firms", content(f"Karun Weaving,{DROPPED},Ahvaz", f"Looms,{KEPT},Yazd"), "a.csv").write()
    assert Firm.objects.values_list("name", "national_id", "city").get(pk=kept.pk) == ("Looms", KEPT, "Ahvaz")


def test_dropped_value_fills_no_blank(staff):
    kept = build_firms.firm("Looms", national_id=None, city="")
    duplicate = build_firms.firm("Karun Weaving", national_id=DROPPED, city="Ahvaz")
    merge_firms(keep=kept, duplicate=duplicate, by=staff, choices={"detail-legal_kind": "keep", "detail-city": "keep"})
    assert outcome(check(staff, f"Karun Weaving,{DROPPED},Ahvaz")) == [(kept, "unchanged")]


def test_merge_preview_shows_joining_date(staff):
    kept = build_firms.firm(active_since=dt.date(2024, 4, 1))
    duplicate = build_firms.firm(active_since=dt.date(2021, 6, 5))
    page = browser_of(staff).open(url("admin:members_firm_merge", kept.pk), {"duplicate": duplicate.pk})
    assert "Member since 1 April 2024 5 June 2021 5 June 2021" in page.text
