"""A bad optional contact costs its cell, not the file."""

import pytest

from council.models import Seat
from members.models import Firm
from persian.contacts import read_email, read_phone, read_website
from spreadsheets.importing.contacts import read_contact
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.importing_fixtures import desk

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS, FIRM = ["Company", "National ID", "City", "Employees"], ["Karun", "10007100014", "اهواز", 5]


@pytest.mark.parametrize(
    ("read", "text", "saved"),
    [
        (read_phone, "33330001", ""),
        (read_phone, "۰۹۱۶۱۲۳۴۵۶۷-۰۹۳۵۱۲۳۴۵۶۷", "09161234567"),
        (read_phone, "33330001 / 0916 123 4567", "09161234567"),
        (read_phone, "(061) 33330001\n09161234567", "06133330001"),
        (read_phone, "061-30000002-30000003", "06130000002"),
        (read_phone, "061-33330001-3 ext. 5", "06133330001 ext. 5"),
        (read_phone, "091612345678", ""),
        (read_email, "a@example.ir; b@example.ir", "a@example.ir"),
        (read_email, "ali reza@example.ir", ""),
        (read_website, "example.ir و example.com", "https://example.ir"),
        (read_website, "در دست ساخت", ""),
    ],
)
def test_first_whole_contact_is_saved(read, text, saved):
    value, left_out = read_contact(text, read, "Contact")
    assert value == saved
    assert left_out


def test_firm_comes_without_bad_contacts(desk):
    wizard = Wizard(desk, "firms", [[*HEADS, "Phone", "Email", "Website"], [*FIRM, "33330001", "info@", "soon"]])
    assert len(wizard.items("skipped")) == 3
    wizard.accept()
    assert Firm.objects.values_list("contact_phone", "contact_email", "website").get() == ("", "", "")


def test_usable_phone_is_never_lost(desk):
    Wizard(desk, "firms", [[*HEADS, "Phone", "Mobile"], [*FIRM, "33330001", "09161234567"]]).accept()
    Wizard(desk, "firms", [[*HEADS, "Phone", "Address"], [*FIRM, "33330001", "Main Street"]]).accept()
    assert Firm.objects.get().contact_phone == "09161234567"


def test_bad_identifier_refuses_the_file(desk):
    assert Wizard(desk, "firms", [HEADS, ["Karun", "123", "اهواز", 5]]).problems
    assert Wizard(desk, "people", [["Full name", "Mobile"], ["Sara", "123"]]).problems


def test_firms_trainee_needs_no_contact(desk):
    rows = [["Full name", "Mobile", "firm_code"], ["Sara", "123", build_firms.firm().tracking_code]]
    assert [row[0] for row in Wizard(desk, "people", rows).accept()] == ["Sara"]


def test_seat_comes_without_bad_email(desk):
    Wizard(desk, "seats", [["Name", "Role", "From", "Email"], ["Sara", "cluster actor", "1404/01/01", "sara@"]]).choose(
        "yes"
    ).accept()
    assert not Seat.objects.get(person="Sara").email
