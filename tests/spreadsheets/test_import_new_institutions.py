"""An import's questions lead to the form that adds an institution."""

import pytest
from django.contrib.auth.models import Permission
from django.utils import translation

from actionplans.models import ActionPlan
from council.models import Institution, Seat
from tests.spreadsheets.importers import Wizard, pledges
from tests.support import build
from tests.support.forms import submit_form

FUNDER = "R&D #1 + Co"
PLANS = [
    ["Plan", "Activity", "Lead", "Partners", "Budget (rials)", "Funder"],
    ["Fair", "Stand", "اتاق نمونه", "Union", 5_000_000, FUNDER],
]


@pytest.fixture(autouse=True)
def english_portal(db):
    build.year(1404, state="planning")
    with translation.override("en"):
        yield


def links(wizard):
    return wizard.document.xpath("//a[@target='_blank'][contains(., 'Add an institution that is not listed')]/@href")


def add(client, link, **values):
    return submit_form(client, link, {"kind": "other"} | values)


def test_continue_finds_added_institutions(staff_client):
    wizard = Wizard(staff_client, "plans", PLANS)
    for link in links(wizard):
        add(staff_client, link)
    wizard.accept()
    plan = ActionPlan.objects.get()
    assert plan.lead.name == "اتاق نمونه"
    assert plan.partners.get().name == "Union"
    assert plan.fundings.get().institution.name == FUNDER


def test_skip_all_spares_added_institution(staff_client):
    wizard = Wizard(staff_client, "plans", PLANS)
    add(staff_client, links(wizard)[-1])
    wizard.press("answer", {"leave-out-rest": "on"}).write()
    assert pledges() == [5_000_000]
    assert Institution.objects.get().name == FUNDER


def test_corrected_name_becomes_a_choice(staff_client):
    wizard = Wizard(staff_client, "plans", PLANS)
    add(staff_client, links(wizard)[-1], name="Research Company")
    assert "Research Company" in wizard.choose("", "").questions["meaning-0"]


def test_link_used_twice_adds_one(staff_client):
    link = links(Wizard(staff_client, "plans", PLANS))[0]
    add(staff_client, link)
    assert "already has this name" in add(staff_client, link).text
    assert Institution.objects.count() == 1


def test_unnamed_funder_can_be_added(staff_client):
    wizard = Wizard(staff_client, "plans", [["Plan", "Activity", "Budget (rials)"], ["Fair", "Stand", 5_000_000]])
    add(staff_client, links(wizard)[0], name="Bank")
    wizard.choose().choose(Institution.objects.get().key).write()
    assert pledges() == [5_000_000]


def test_seat_gets_added_institution(staff_client):
    wizard = Wizard(
        staff_client, "seats", [["Name", "Role", "Institution", "From"], ["Sara", "Head", "Bank", "1403/01/01"]]
    )
    (link,) = links(wizard)
    add(staff_client, link)
    wizard.choose("chair").write()
    assert Seat.objects.get().institution.name == "Bank"


def test_link_needs_the_permission(staff_client):
    Permission.objects.get(codename="add_institution").group_set.clear()
    wizard = Wizard(staff_client, "plans", PLANS)
    assert len(wizard.questions) == 3
    assert links(wizard) == []
