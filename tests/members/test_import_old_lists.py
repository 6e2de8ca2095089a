"""A list changes no firm that somebody has dealt with, and its page forgets a person who is erased."""

import pytest
from django.urls import reverse

from accounts.registries.personal_data import pseudonymise_user
from members.models import Firm, ImportJob
from members.services.contact_erasure import erase_contact
from members.services.deletion import delete_firm
from members.services.erasure import erase_producer
from members.services.leaving import leave_cluster
from members.services.staff_entry import edit_member
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard
from tests.support import build

pytestmark = pytest.mark.usefixtures("english", "cluster")
HEADS = ["Company", "National ID", "Contact person", "Contact phone"]
NAME, MOBILE = "Zqmina Rad", "09165550177"
LOOMS = ["Looms", build_firms.entity_id(900_001), NAME, MOBILE]
DYES = ["Dyes", build_firms.entity_id(900_002), "Reza Nouri", "09165550188"]


@pytest.fixture
def send(client, staff):
    client.force_login(staff)
    return lambda *rows, heads=HEADS: Wizard(client, "firms", [heads, *rows])


def looms():
    return Firm.objects.get(name="Looms")


def shows_contact(wizard):
    page = wizard.client.get(wizard.address).text
    return NAME in page or MOBILE in page


def test_edited_contact_does_not_hold_up_new_rows(send, staff):
    send(LOOMS).press("write").press("approve")
    edit_member(firm=looms(), values={"contact_person": "Mina"}, by=staff, seen=looms().row_version)
    later = send(LOOMS, DYES)
    assert later.items("skipped") == [
        "Row 2: “Looms” keeps its details. To change these, open its page: Contact person."
    ]
    later.write()
    assert dict(Firm.objects.values_list("name", "contact_person")) == {"Looms": "Mina", "Dyes": "Reza Nouri"}


def test_renamed_firm_is_known_by_its_former_name(send, staff):
    send(LOOMS[:2], heads=HEADS[:2]).press("write").press("approve")
    edit_member(firm=looms(), values={"name": "Karun Textile"}, by=staff, seen=looms().row_version)
    later = send(LOOMS[:2], heads=HEADS[:2])
    assert "open its page: Name of the firm." in later.items("skipped")[0]


def test_own_export_names_no_former_member(send, staff):
    firm = build_firms.firm("Looms")
    leave_cluster(firm=firm, by=staff, reason="Closed")
    exported = send([firm.tracking_code, "Looms"], heads=["Tracking code", "Company"])
    assert exported.form("write") is not None
    assert "Former members" not in exported.text()


def test_shop_with_a_former_members_licence_is_not_approved_with_the_rest(send, staff):
    imported = send(["Looms", "123456"], ["Dyes", "654321"], heads=["Company", "Licence number"]).press("write")
    former = build_firms.firm("Old name", legal_kind="guild", licence_number="123456")
    leave_cluster(firm=former, by=staff, reason="Closed")
    imported.press("approve")
    assert list(Firm.objects.active().values_list("name", flat=True)) == ["Dyes"]


def test_file_that_brought_the_firm_goes_even_if_its_page_shows_nothing(send, staff):
    send(LOOMS).press("write")
    ImportJob.objects.update(preview=[], findings={})  # as for a row beyond the first twenty
    erase_contact(firm=looms(), details=[NAME], by=staff)
    assert ImportJob.objects.get().file is None


def test_preview_links_to_rejoining(send, staff):
    send(LOOMS).press("write").press("approve")
    leave_cluster(firm=looms(), by=staff, reason="Closed")
    later = send(LOOMS)
    link = reverse("admin:members_firm_standing", args=[looms().pk, "rejoin"])
    assert later.document.xpath(f"//a[@href='{link}']/text()") == ["Rejoin"]
    assert later.client.get(link).status_code == 200


def test_former_member_without_its_number_is_asked_about(send, staff):
    leave_cluster(firm=build_firms.firm("Looms"), by=staff, reason="Closed")
    later = send(["Looms"], heads=["Company"]).press("answer", {"alike-2": "same"})
    assert "a list does not readmit them" in later.text()


def test_application_of_a_former_member_is_not_approved_with_the_rest(send, staff):
    imported = send(LOOMS, DYES).press("write")
    leave_cluster(firm=build_firms.firm("Old name", national_id=LOOMS[1]), by=staff, reason="Closed")
    imported.press("approve")
    assert list(Firm.objects.active().values_list("name", flat=True)) == ["Dyes"]


def test_erased_contact_is_gone_from_every_imports_page(send, staff):
    first = send(LOOMS).press("write").press("approve")
    repeated = send(LOOMS).press("write")
    waiting = send(LOOMS)
    unrelated = send(DYES)
    assert all(map(shows_contact, (first, repeated, waiting)))
    erase_contact(firm=looms(), details=[NAME, MOBILE], by=staff)
    assert not any(map(shows_contact, (first, repeated, waiting)))
    assert ImportJob.objects.exclude(file=None).count() == 1
    assert unrelated.press("write").form("approve") is not None


def test_number_in_another_spelling_is_gone_too(send, staff):
    firm = build_firms.firm("Looms", contact_phone=MOBILE)
    asking = send(["Dyes", "۰۹۱۶ ۵۵۵-۰۱۷۷"], heads=["Company", "Zq"])
    assert "۰۱۷۷" in asking.text()
    erase_contact(firm=firm, details=[MOBILE], by=staff)
    assert "۰۱۷۷" not in asking.client.get(asking.address).text


def test_part_of_another_name_drops_no_import(send, staff):
    firm = build_firms.firm("Rugs", contact_person="Rez")
    waiting = send(DYES)
    erase_contact(firm=firm, details=["Rez"], by=staff)
    assert waiting.press("write").form("approve") is not None


def test_the_rest_can_still_be_approved_with_consent(send, staff):
    imported = send(LOOMS, DYES).press("write")
    erase_contact(firm=looms(), details=[NAME], by=staff)
    imported.show(imported.client.get(imported.address))
    imported.press("approve", {"channel": "phone"})
    assert Firm.objects.active().filter(is_listed=True).count() == 2


def test_erased_account_is_gone_from_the_page(send, staff):
    imported = send(LOOMS).press("write").press("approve")
    person = build.user()
    person.full_name = NAME
    person.save()
    build_firms.representative(looms(), person)
    pseudonymise_user(user=person, by=staff)
    assert not shows_contact(imported)


@pytest.mark.parametrize("is_deleted", [False, True])
def test_erased_producer_is_gone_from_the_page(send, staff, is_deleted):
    build_firms.allow_producers()
    imported = send([NAME, MOBILE], heads=HEADS[2:]).press("write").press("approve")
    assert shows_contact(imported)
    if is_deleted:
        delete_firm(firm=Firm.objects.get(), by=staff, why="A mistake")
    else:
        leave_cluster(firm=Firm.objects.get(), by=staff, reason="Closed")
        erase_producer(firm=Firm.objects.get(), by=staff)
    assert not shows_contact(imported)
