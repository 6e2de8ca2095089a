"""Which of a row's phone numbers becomes a firm's private contact phone."""

import pytest

from council.models import Cluster
from members.importing.checking import check_file
from tests.members import build_firms
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
LANDLINE = "06133334444"
MOBILE = "09161112233"
TWO_COLUMNS = f"Company,Tel,Mobile\nKarun,{LANDLINE},{MOBILE}"
ONE_CELL = f"Company,Tel\nKarun,{LANDLINE} - {MOBILE}"


def check(text):
    return check_file(text.encode(), "firms.csv")


@pytest.mark.parametrize(("text", "named"), [(TWO_COLUMNS, "“Tel” will not be saved"), (ONE_CELL, LANDLINE)])
def test_new_firm_gets_the_mobile(text, named):
    checked = check(text)

    assert checked.rows[0].firm.contact_phone == MOBILE
    assert named in " ".join(checked.layout.skipped)


def test_customers_phone_stays_the_first():
    checked = check(f"Company,Public Phone,Shop Phone\nKarun,{LANDLINE},{MOBILE}")

    assert checked.rows[0].firm.public_phone == LANDLINE


@pytest.mark.parametrize(
    ("text", "kind"), [(TWO_COLUMNS, "company"), (f"Company,Mobile,Tel\nKarun,{MOBILE},{LANDLINE}", "producer")]
)
def test_first_phone_decides_who_is_a_producer(text, kind):
    build.cluster()
    Cluster.objects.update(allows_producers=True)

    assert check(text).rows[0].firm.legal_kind == kind


@pytest.mark.parametrize("text", [TWO_COLUMNS, ONE_CELL])
@pytest.mark.parametrize("stored", [LANDLINE, MOBILE])
def test_stored_phone_is_unchanged(text, stored):
    firm = build_firms.firm(name="Karun", contact_phone=stored)
    heads, row = text.split("\n")
    checked = check(f"{heads},National ID\n{row},{firm.national_id}")

    assert checked.problems == []
    assert checked.counts["unchanged"] == 1
