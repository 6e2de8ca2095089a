"""A later list fills in the city or number that a member lacks, and changes nothing else."""

import pytest
from django.core.exceptions import ValidationError

from filing.models import ImportBatch
from members.importing.blanks import fill_blanks
from members.importing.checking import FILLS_BLANKS, PUBLIC_CITY, check_file
from members.importing.preview import preview_of
from members.importing.undo import UndoFirms
from members.models import DirectoryEntry, Firm, ImportJob
from members.services import imports
from members.services.leaving import leave_cluster
from members.services.staff_entry import edit_member
from post.models import Message
from spreadsheets.importing.undo import undo_import
from tests.members import build_firms
from tests.members.build_sheets import csv_bytes, upload
from tests.spreadsheets.importers import Wizard
from tests.support import build

pytestmark = pytest.mark.usefixtures("english", "cluster")
NUMBER, OTHER_NUMBER = build_firms.entity_id(900_001), build_firms.entity_id(900_002)
SAME = {"alike": {"*": "same"}, "digits": 0}


def member(name="Looms", **fields):
    return build_firms.firm(name, **{"national_id": None, "city": ""} | fields)


def content(*lines):
    heads, *rows = (line.split(",") for line in lines)
    return csv_bytes(rows, heads)


def check(by, *lines, answers=SAME):
    return check_file(content(*lines), "firms.csv", answers=answers, by=by)


def refused(checked):
    return [(row, head) for row, head, _reason in checked.problems]


def kept_details(checked):
    """What the only row cannot change."""
    assert (checked.problems, checked.counts["changed"]) == ([], 0)
    [line] = checked.layout.skipped
    return line.partition("open its page: ")[2].rstrip(".").split(", ")


def previewed(by, *lines):
    job = imports.begin_import(upload=upload(content(*lines), "firms.csv"), by=by)
    ImportJob.objects.filter(pk=job.pk).update(answers=SAME)
    imports.run_waiting()
    job.refresh_from_db()
    return job


def write(job):
    imports.confirm_import(job=job, by=job.by)
    imports.run_waiting()
    job.refresh_from_db()
    return job


def undo(job):
    batch = ImportBatch.objects.get(subject=str(job.pk))
    undo_import(undo=UndoFirms(str(job.pk)), batch=batch, by=job.by, reason="Wrong file")


def edit(firm, by, **values):
    firm.refresh_from_db()
    edit_member(firm=firm, values=values, by=by, seen=firm.row_version)


def stored(firm):
    return Firm.objects.values_list("legal_kind", "national_id", "licence_number", "city").get(pk=firm.pk)


def test_list_fills_number_and_city(client, staff):
    firm = member(contact_email="looms@example.org")
    client.force_login(staff)
    wizard = Wizard(client, "firms", content("Company,National ID,City", f"Looms,{NUMBER},Yazd"), "a.csv")
    wizard.press("answer", {"alike-2": "same"})
    assert NUMBER in wizard.previewed
    assert len(wizard.items("notes")) == 2
    wizard.write()
    assert stored(firm) == ("company", NUMBER, None, "Yazd")
    assert DirectoryEntry.objects.get().city == "Yazd"
    assert Message.objects.about(firm.reviews.get(act="edited")).count() == 1


def test_licence_makes_a_shop(staff):
    firm = member()
    job = write(previewed(staff, "Company,Licence", "Looms,123456"))
    assert stored(firm) == ("guild", None, "123456", "")
    assert "legal_kind" in job.findings["given"]


def test_shop_of_a_guild_gets_its_licence(staff):
    firm = member(legal_kind="guild", guild="Weavers")
    write(previewed(staff, "Company,Licence", "Looms,123456"))
    assert stored(firm) == ("guild", None, "123456", "")


def test_lost_zeros_are_asked_about(staff):
    member()
    build_firms.firm(legal_kind="guild", licence_number="0123456")
    checked = check(staff, "Company,Licence", "Looms,654321", answers={"alike": {"*": "same"}})
    assert list(checked.questions) == ["zeros"]


def test_second_upload_changes_nothing(staff):
    firm, lines = member(), ("Company,Licence,City", "Looms,123456,Yazd")
    write(previewed(staff, *lines))
    job = write(previewed(staff, *lines))
    assert job.counts == {"new": 0, "changed": 0, "unchanged": 1}
    assert firm.reviews.filter(act="edited").count() == 1


def test_filling_erases_nothing(staff):
    firm = member(guild="Weavers")
    write(previewed(staff, "Company,National ID,City", f"Looms,{NUMBER},Yazd"))
    firm.refresh_from_db()
    assert firm.guild == "Weavers"


@pytest.mark.parametrize(
    ("fields", "head", "cell"),
    [
        ({"city": "Ahvaz"}, "City", "Yazd"),
        ({"national_id": OTHER_NUMBER}, "National ID", NUMBER),
        ({"legal_kind": "guild", "licence_number": "123456"}, "National ID", NUMBER),
        ({"legal_kind": "guild", "guild": "Weavers"}, "National ID", NUMBER),
        ({"legal_kind": "producer", "contact_phone": "09161234567"}, "National ID", NUMBER),
        ({"state": Firm.State.APPLIED}, "City", "Yazd"),
        ({}, "Legal kind", "guild"),
        ({}, "Address", "Bazaar"),
    ],
)
def test_other_differences_are_listed(staff, fields, head, cell):
    member(**fields)
    assert head in kept_details(check(staff, f"Company,{head}", f"Looms,{cell}"))


def test_number_of_another_firm_refuses(staff):
    firm = member()
    build_firms.firm("Rugs", national_id=NUMBER)
    by_name = check(staff, "Company,National ID", f"Looms,{NUMBER}")
    by_code = check(staff, "Tracking code,National ID", f"{firm.tracking_code},{NUMBER}")
    assert by_name.problems == by_code.problems
    assert by_code.problems == [[2, "National ID", "“Rugs” already has this number."]]


def test_two_rows_for_one_member_refuse(staff):
    member()
    checked = check(staff, "Company,National ID", f"Looms,{NUMBER}", f"Looms,{OTHER_NUMBER}")
    assert checked.problems == [[3, "National ID", "Rows 2 and 3 refer to the same existing firm. Skip one of them."]]


def test_one_number_for_two_members_refuses(staff):
    rows = [f"{member(name).tracking_code},{NUMBER}" for name in ("Looms", "Rugs")]
    assert refused(check(staff, "Tracking code,National ID", *rows)) == [(3, "National ID")]


def test_filling_needs_the_right_to_edit(staff, facilitator):
    member()
    job = previewed(staff, "Company,City", "Looms,Yazd")
    assert kept_details(check(facilitator, "Company,City", "Looms,Yazd")) == ["City"]
    assert kept_details(check(None, "Company,City", "Looms,Yazd")) == ["City"]
    with pytest.raises(ValidationError, match="someone who can edit members"):
        imports.confirm_import(job=job, by=facilitator)


def test_own_firm_is_left_to_a_colleague(staff):
    build_firms.representative(member(), staff)
    build.user(is_staff=True).groups.set(staff.groups.all())
    assert kept_details(check(staff, "Company,City", "Looms,Yazd")) == ["City"]


def test_preview_shows_every_value(staff):
    member("Rugs", state=Firm.State.APPLIED).reviews.create(round=1, act="imported")
    rows = [f"{member(f'Looms {number}').name},Yazd" for number in range(21)]
    preview = preview_of(check(staff, "Company,City", "Rugs,Ahvaz", *rows))
    assert [row["cells"][-1] for row in preview] == [{"text": "Yazd", "old": ""}] * 21


def test_only_listed_cities_are_called_public(staff):
    member("A"), member("B", is_listed=False), member("C", shows_city=False), member("D")
    checked = check(staff, "Company,City,Licence", "A,Yazd,", "B,Yazd,", "C,Yazd,", "D,,123456")
    assert list(checked.layout.row_notes) == [f"Rows 2 to 5: {FILLS_BLANKS}", f"Row 2: {PUBLIC_CITY}"]


def test_edit_after_the_preview_is_kept(staff):
    firm = member()
    job = previewed(staff, "Company,City", "Looms,Yazd")
    edit(firm, staff, city="Ahvaz")
    assert write(job).findings["has_changed"]
    assert stored(firm)[-1] == "Ahvaz"


def test_edit_during_the_import_is_kept(staff):
    firm = member()
    checked = check(staff, "Company,City", "Looms,Yazd")
    edit(firm, staff, city="Ahvaz")
    with pytest.raises(ValidationError, match="“Looms” was changed during the import"):
        fill_blanks(checked.rows, staff)


def test_failed_edit_names_the_member(staff):
    first, second = member("A"), member("B")
    Firm.objects.filter(pk=second.pk).update(postal_code="1")
    job = write(previewed(staff, "Company,City", "A,Yazd", "B,Yazd"))
    assert job.problems[0][2].startswith("B: ")
    assert stored(first)[-1] == ""


def test_undo_restores_only_the_blanks(staff):
    firm, sector = member(), build_firms.section(1, "Software")
    firm.sections.add(sector)
    job = write(previewed(staff, "Company,Licence,City,Sector,Size", "Looms,123456,Yazd,Software,small"))
    edit(firm, staff, size="large", sections=[])
    undo(job)
    assert stored(firm) == ("company", None, None, "")
    assert DirectoryEntry.objects.values_list("city", "size", "section_keys").get() == ("", "large", [])


def test_two_lists_are_undone_in_turn(staff):
    firm = member()
    first = write(previewed(staff, "Company,City", "Looms,Yazd"))
    second = write(previewed(staff, "Company,National ID", f"Looms,{NUMBER}"))
    undo(second)
    undo(first)
    assert stored(firm) == ("company", None, None, "")


def test_undo_keeps_a_later_correction(staff):
    firm = member()
    job = write(previewed(staff, "Company,City", "Looms,Yazd"))
    edit(firm, staff, city="Ahvaz")
    with pytest.raises(ValidationError, match="has been changed since"):
        undo(job)


def test_undo_keeps_a_shop_that_joined_a_guild(staff):
    firm = member()
    job = write(previewed(staff, "Company,Licence", "Looms,123456"))
    edit(firm, staff, guild="Weavers")
    with pytest.raises(ValidationError, match="has been changed since"):
        undo(job)


def test_a_company_takes_no_second_number(staff):
    firm = member(national_id=NUMBER)
    edit(firm, staff, licence_number="123456")
    assert stored(firm) == ("company", NUMBER, None, "")


def test_undo_leaves_a_former_member(staff):
    firm = member()
    job = write(previewed(staff, "Company,City", "Looms,Yazd"))
    leave_cluster(firm=firm, by=staff, reason="Closed")
    with pytest.raises(ValidationError, match="has been changed since"):
        undo(job)
