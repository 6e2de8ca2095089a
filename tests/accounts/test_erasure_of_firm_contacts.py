"""Whose a firm's contact is, when Reza's account at the office's mobile is erased or removed."""

import pytest
from django.urls import reverse

from members.domain.contacts import current_contact
from members.models import RegistrationDraft
from members.services.colleagues import remove_representative
from post.services import send_later
from tests.members import build_firms
from tests.support import build, colleague
from tests.support.colleague import PHONE
from tests.support.forms import submit_form
from tests.support.succession import MOBILE, Office, open_page

pytestmark = pytest.mark.usefixtures("english", "cluster")

HER_EMAIL = "mina@example.org"
LANDLINE = "06133330000"


@pytest.fixture
def office():
    return Office(MOBILE)


@pytest.fixture
def url(office):
    return reverse("admin:accounts_user_pseudonymise", args=[office.reza.pk])


def employ(office, name, phone, **fields):
    firm = build_firms.firm("Kilns", **{"contact_email": ""} | fields, contact_person=name, contact_phone=phone)
    build_firms.representative(firm, office.reza)
    return firm


def list_ticks(office, url):
    boxes = open_page(office.admin, url).tree.xpath("//input[@name='confirmed']")
    return [" ".join(box.getparent().text_content().split()) for box in boxes]


def erase(office, url, firm):
    submit_form(office.admin, url, {"name": "Reza"}).accepted()
    firm.refresh_from_db()


def test_nameless_email_beside_his_mobile_stays(office, url):
    firm = employ(office, "", PHONE, contact_email="sales@example.org")
    [asked] = list_ticks(office, url)

    erase(office, url, firm)

    assert "sales@example.org" in asked
    assert firm.contact_email == "sales@example.org"
    assert firm.contact_phone == ""


def test_predecessor_keeps_her_version(office, url):
    firm = employ(office, "Mina", PHONE)
    letter = send_later(channel="sms", to=MOBILE, subject="", body="Dear Mina", key="hers", facts={"firm": firm.pk})
    firm.contact_person = "Reza"
    firm.save()

    erase(office, url, firm)

    letter.refresh_from_db()
    assert set(firm.history.values_list("contact_person", "contact_phone")) == {("Mina", PHONE), ("", "")}
    assert firm.contact_phone == ""
    assert letter.body == "Dear Mina"


def test_namesake_stays_the_contact(office, url):
    firm = employ(office, "Reza", LANDLINE)
    build_firms.representative(firm, build.user("Reza"))
    review = firm.reviews.create(round=1, act="checked", note="Asked Reza.")

    erase(office, url, firm)

    review.refresh_from_db()
    assert firm.contact_person == "Reza"
    assert review.note == "Asked Reza."


def test_former_name_is_asked_about(office, url):
    office.reza.former_names = ["Ali Karimi"]
    office.reza.save()
    employ(office, "Ali Karimi", LANDLINE)

    assert ["Ali Karimi" in label for label in list_ticks(office, url)] == [True]


def test_shared_phone_for_customers_is_named(office, url):
    firm = employ(office, "Reza", LANDLINE, public_phone=PHONE)
    colleague.enquiry(office, "Mina")
    assert "Phone for customers (may be public)" in str(list_ticks(office, url))

    erase(office, url, firm)

    assert firm.public_phone == PHONE


@pytest.mark.parametrize(("name", "left"), [("Reza", ""), ("Mina", PHONE)])
def test_phone_for_customers_follows_the_contact(office, url, name, left):
    office.reza.is_mobile_verified = False  # as in an office without SMS
    office.reza.save()
    firm = employ(office, name, PHONE, public_phone=PHONE)

    erase(office, url, firm)

    assert firm.public_phone == left


@pytest.mark.parametrize(("name", "email"), [("Mina", HER_EMAIL), ("Mr Reza", ""), ("", "")])
def test_removal_pauses_only_his_email(office, name, email):
    firm = employ(office, name, PHONE, contact_email=HER_EMAIL)

    remove_representative(representative=firm.representatives.get(), by=office.clerk, reason="He has left.")

    contact = current_contact(firm)
    assert contact.phone == ""
    assert contact.email == email


def test_colleagues_open_draft_keeps_her_answers(office, url):
    firm = employ(office, "Reza", PHONE)
    payload = {"contacts": {"contact_person": ["Reza"], "contact_phone": [PHONE]}, "who": {"name": ["Looms"]}}
    draft = RegistrationDraft.objects.create(firm=firm, contact="sara@example.org", payload=payload)

    erase(office, url, firm)

    draft.refresh_from_db()
    assert draft.payload == {"contacts": {"contact_person": [""], "contact_phone": [""]}, "who": payload["who"]}
