"""Spellings that differ only in spaces and half-spaces name one institution."""

import pytest

from council.forms.institution_field import InstitutionField, TypedName
from council.importing.institutions import Institutions
from council.models import Institution
from spreadsheets.reading.columns import head_key
from tests.actionplans.build_money import approved_funding
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
HALF_SPACE, JOINED, SPACED = SPELLINGS = ["شرکت شهرک‌های صنعتی", "شرکت شهرکهای صنعتی", "شرکت شهرک های صنعتی"]
ADMIN = "/en/admin/council/institution/"


@pytest.fixture(autouse=True)
def towns():
    return build.institution("towns", HALF_SPACE, name_en="Industrial Parks", short_name="شهرک‌ها")


@pytest.mark.parametrize("name", [*SPELLINGS, "industrialparks", "شهرکها"])
def test_typed_name_ignores_spaces(towns, name):
    assert InstitutionField().clean(TypedName(name)) == towns
    assert Institution.objects.count() == 1


@pytest.mark.parametrize("name", SPELLINGS)
def test_exact_spelling_wins(name):
    build.institution("joined", JOINED)
    build.institution("spaced", SPACED)
    assert InstitutionField().clean(TypedName(name)).name == name
    assert Institutions().words_for(name)[head_key(name)] == Institution.objects.get(name=name).key


def test_import_prefers_the_exact_spelling(desk, towns):
    plan = approved_funding(institution=towns).plan
    approved_funding(plan=plan, institution=build.institution("joined", JOINED))
    rows = [["Plan number", "Payer", "Amount, in rials", "Paid on"], [plan.number, JOINED, 5000, "1403/06/10"]]
    wizard = Wizard(desk, "payments", rows)
    assert wizard.questions == {}
    assert wizard.accept() == [(plan.number, "joined", 5000, "1403/06/10")]


def test_imported_seat_takes_the_exact_spelling(staff_client):
    joined = build.institution("joined", JOINED)
    rows = [["نام", "سمت", "نهاد", "تاریخ شروع"], ["سارا احمدی", "نهاد پشتیبان", JOINED, "1403/01/15"]]
    Wizard(staff_client, "seats", rows).choose("yes").write()
    assert joined.seats.count() == 1


@pytest.mark.parametrize("values", [{"name": JOINED}, {"name_en": "industrial parks"}, {"short_name": "شهرکها"}])
def test_new_duplicate_is_refused(staff_client, values):
    page = submit_form(staff_client, f"{ADMIN}add/", {"name": "بانک", "kind": "other"} | values)
    assert "“Industrial Parks” already has this name" in page.text
    assert Institution.objects.count() == 1


def test_double_click_adds_once(staff_client):
    page = submit_form(staff_client, f"{ADMIN}add/", {"name": "بانک", "kind": "other"}, twice=True)
    assert page.errors == []
    assert Institution.objects.count() == 2


def test_renaming_to_a_duplicate_is_refused(staff_client):
    bank = build.institution("bank", "بانک")
    page = submit_form(staff_client, f"{ADMIN}{bank.pk}/change/", {"name": SPACED})
    assert "already has this name" in page.text


def test_own_name_can_be_respelled(staff_client, towns):
    submit_form(staff_client, f"{ADMIN}{towns.pk}/change/", {"name": SPACED})
    assert Institution.objects.get().name == SPACED


def test_older_duplicate_stays_editable(staff_client):
    joined = build.institution("joined", JOINED)
    submit_form(staff_client, f"{ADMIN}{joined.pk}/change/", {"name_en": "Old spelling"})
    assert Institution.objects.get(key="joined").name_en == "Old spelling"
