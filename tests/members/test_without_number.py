"""A firm that staff add or import needs no national ID, licence number or city."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from members.domain.merging_details import merged_details
from members.importing.checking import check_file
from members.importing.standing import is_undone
from members.models import Firm, FirmReview, ImportJob
from members.services.import_approval import approvable, approve_imported
from members.services.leaving import leave_cluster
from members.services.review import reject_firm
from tests.members import build_firms
from tests.members.build_sheets import csv_bytes
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
NUMBER = build_firms.entity_id(900_001)
ADD = "/en/admin/members/firm/add/"


def check(*rows, heads=("Company", "Size", "National ID"), **answers):
    return check_file(csv_bytes(rows, heads), "firms.csv", answers=answers)


def unnumbered(**fields):
    return build_firms.firm("Looms", national_id=None, city="", **fields)


def imported():
    firm = unnumbered(state=Firm.State.APPLIED)
    firm.reviews.create(round=1, act=FirmReview.Act.IMPORTED)
    return firm


@pytest.mark.parametrize("kind", ["company", "guild"])
def test_name_and_size_are_enough(client, staff, kind):
    client.force_login(staff)
    submit_form(client, ADD, {"name": "Looms", "legal_kind": kind, "size": "small"}).accepted()
    assert Firm.objects.values_list("national_id", "licence_number", "city").get() == (None, None, "")


def test_invalid_number_is_refused(client, staff):
    client.force_login(staff)
    page = submit_form(client, ADD, {"name": "Looms", "national_id": "12345678901"})
    assert set(page.response.context["form"].errors) == {"national_id"}


def test_firm_changes_details_without_number(client):
    firm = unnumbered(sections=[build_firms.section()])
    client.force_login(build_firms.representative(firm).user)
    submit_form(client, build_firms.account_url(firm, "desk_change"), {"name": "New Looms"}).accepted()
    assert firm.changes.get().after == {"name": "New Looms"}


def test_firm_cannot_drop_number_or_city(client):
    firm = build_firms.firm(sections=[build_firms.section()])
    client.force_login(build_firms.representative(firm).user)
    url = build_firms.account_url(firm, "desk_change")
    emptied = submit_form(client, url, {"national_id": "", "city": ""})
    retyped = submit_form(client, url, {"legal_kind": "guild"})
    assert set(emptied.response.context["form"].errors) == {"national_id", "city"}
    assert retyped.response.context["form"].errors == {"licence_number": ["Enter the business licence number."]}


def test_pages_claim_no_national_id(client, staff):
    client.force_login(staff)
    for url in (ADD, reverse("admin:members_firm_change", args=[unnumbered().pk])):
        page = client.get(url)
        assert page.status_code == 200
        assert "with national ID" not in page.text


def test_public_page_needs_no_city(client):
    page = client.get(reverse("members:firm_detail", args=[unnumbered().slug]))
    assert "Looms" in page.text
    assert "PostalAddress" not in page.text


def test_import_needs_only_a_name():
    assert check(["Looms", "Reza"], heads=["Company", "Manager"]).questions == {}


def test_one_number_may_be_missing():
    checked = check(["Looms", 12, NUMBER], ["Dyes", 12, ""])
    assert checked.problems == []
    assert [row.firm.national_id for row in checked.rows] == [NUMBER, None]


@pytest.mark.parametrize("numbers", [("", ""), (NUMBER, ""), ("", NUMBER)])
def test_one_name_twice_is_refused(numbers):
    [problem] = check(["Looms", 12, numbers[0]], ["LOOMS Ltd.", 12, numbers[1]]).problems
    assert "The same name also appears" in problem[2]


def test_name_identifies_the_firm():
    firm = unnumbered()
    [row] = check(["Looms", 12, ""]).rows
    assert row.there == firm
    assert row.action == "unchanged"


def test_namesake_with_number_is_asked_about():
    build_firms.firm("Looms")
    assert list(check(["Looms", 12, ""]).questions) == ["alike"]


def test_export_can_add_the_number():
    firm = imported()
    [row] = check(["Weavers", "0456", firm.tracking_code], heads=["Company", "Licence", "Tracking code"]).rows
    assert row.there == firm
    assert row.firm.legal_kind == "guild"


def test_number_must_fit_the_type():
    [problem] = check(["Looms", 12, "shop", NUMBER], heads=["Company", "Size", "Type", "National ID"]).problems
    assert problem[2] == "Enter the business licence number."


@pytest.mark.parametrize(
    ("cells", "kind"),
    [
        (["Looms Ltd", 3, ""], "company"),
        (["Looms", 25, ""], "company"),
        (["Looms", 3, "Reza"], "company"),
        (["Reza", 3, "Reza"], "producer"),
        (["Reza", "", ""], "producer"),
    ],
)
def test_possible_producer_is_asked_about(cells, kind):
    build_firms.allow_producers()
    checked = check([*cells, "09160000001"], heads=["Name", "Size", "Manager", "Mobile"])
    assert checked.rows[0].firm.legal_kind == kind
    assert bool(checked.questions) == (kind == "producer")


@pytest.mark.parametrize(("answer", "kind"), [("firm", "company"), ("producer", "producer")])
def test_answer_settles_a_possible_producer(answer, kind):
    build_firms.allow_producers()
    checked = check(["Looms", "09160000001"], heads=["Name", "Mobile"], values={"row_producer_all": answer})
    assert checked.rows[0].firm.legal_kind == kind
    assert not checked.questions


def test_list_of_people_needs_no_question():
    build_firms.allow_producers()
    checked = check(["Reza Kian", "09160000001"], heads=["Full Name", "Mobile"])
    assert checked.rows[0].firm.legal_kind == "producer"
    assert not checked.questions


def test_landlines_belong_to_firms():
    build_firms.allow_producers()
    checked = check(["Looms", 5, "06130000001"], ["Dyes", 5, ""], heads=["Name", "Size", "Phone"])
    assert checked.problems == []
    assert [row.firm.legal_kind for row in checked.rows] == ["company", "company"]


def test_former_member_does_not_return_by_name(staff):
    former = unnumbered()
    leave_cluster(firm=former, by=staff)
    with pytest.raises(ValidationError, match="reviewed separately"):
        approve_imported(firms=[imported()], by=staff)


@pytest.mark.parametrize(
    ("old", "new", "is_approvable"),
    [
        (NUMBER, None, False),
        (None, NUMBER, False),
        (None, None, False),
        (NUMBER, NUMBER, False),
        (NUMBER, build_firms.entity_id(900_777), True),
    ],
)
def test_doubtful_former_member_needs_review(staff, old, new, is_approvable):
    leave_cluster(firm=build_firms.firm("Looms", national_id=old), by=staff)
    job, firm = ImportJob(pk=1), build_firms.firm("Looms", national_id=new, state=Firm.State.APPLIED)
    firm.reviews.create(round=1, act=FirmReview.Act.IMPORTED, note=str(job.pk))
    assert approvable(job, staff).exists() == is_approvable


def test_merge_keeps_the_only_number():
    known, unknown = build_firms.firm(national_id=NUMBER), unnumbered()
    assert merged_details(unknown, known).values["national_id"] == NUMBER
    assert merged_details(known, unknown, prefers_duplicate=True).values["national_id"] == NUMBER
    assert merged_details(build_firms.producer(), known).values["legal_kind"] == "producer"


def test_rejection_is_no_undone_import(staff):
    firm = imported()
    reject_firm(firm=firm, by=staff, seen=firm.row_version, message="Not in our province.")
    firm.refresh_from_db()
    assert firm.state == Firm.State.REJECTED
    assert not is_undone(firm)
