"""An import adds the institutions and sectors that its questions were told are new, and Undo removes them."""

import pytest
from django.contrib.auth.models import Permission

from actionplans.models import ActionPlan
from council.models import Institution, Seat, Section
from filing.models import ImportBatch
from members.models import Firm
from tests.spreadsheets.importers import Wizard, pledges
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
FUNDER = "R&D #1 + Co"
PLANS = [
    ["Plan", "Activity", "Lead", "Partners", "Budget (rials)", "Funder"],
    ["Fair", "Stand", "اتاق نمونه", "Union", 5_000_000, FUNDER],
]
SECTORS = [("firms", "Company", Firm), ("plans", "Plan", ActionPlan)]


@pytest.fixture(autouse=True)
def planned_year(db):
    build.year(1404, state="planning")


def seats(client, *institutions):
    rows = [
        [f"Member {letter}", "actor", "yes", "1403/01/01", name]
        for letter, name in zip("AB", institutions, strict=False)
    ]
    return Wizard(client, "seats", [["Name", "Role", "Voting", "From", "Institution"], *rows])


def institutions():
    return sorted(Institution.objects.values_list("name", flat=True))


def undo(wizard):
    address = f"{wizard.address}?undo={ImportBatch.objects.get().pk}"
    submit_form(wizard.client, address, {"reason": "Wrong file"}, button="Undo import").accepted()


def test_preview_names_but_adds_nothing(staff_client):
    wizard = seats(staff_client, "Bank").choose("+")

    note = "“Bank” will be added as a new institution. Its name is public once a public record names it."
    assert note in wizard.items("notes")
    assert institutions() == []


def test_import_adds_the_institution(staff_client):
    seats(staff_client, "Bank", "Bank").choose("+").write()

    assert [seat.institution.name for seat in Seat.objects.all()] == ["Bank", "Bank"]
    assert institutions() == ["Bank"]


def test_two_words_can_share_a_typed_name(staff_client):
    wizard = seats(staff_client, "Bank", "The bank")
    wizard.press("answer", {"new-meaning-0": "Mellat Bank", "new-meaning-1": "Mellat  bank"}).write()

    assert institutions() == ["Mellat Bank"]


def test_typed_name_may_exist(staff_client):
    bank = build.institution("mellat", "Mellat Bank")
    seats(staff_client, "Bank").press("answer", {"new-meaning-0": "mellat bank"}).write()

    assert Seat.objects.get().institution == bank


def test_typed_name_survives_matching(staff_client):
    wizard = seats(staff_client, "Bank").press("answer")
    wizard.post(dict(wizard.form("answer").form_values()) | {"act": "match", "new-meaning-0": "Mellat Bank"})
    wizard.press("answer").write()

    assert institutions() == ["Mellat Bank"]


def test_long_name_is_refused(staff_client):
    wizard = seats(staff_client, "B" * 201).choose("+")

    assert "at most 200 characters" in wizard.problems[0][2]


def test_undo_removes_unused_institutions(staff_client):
    wizard = seats(staff_client, "Bank", "Union").choose("+", "+")
    wizard.write()
    build.seat("Sara", institution=Institution.objects.get(name="Union"))
    undo(wizard)

    assert institutions() == ["Union"]


def test_undone_institution_is_asked_about_again(staff_client):
    wizard = seats(staff_client, "Bank").choose("+")
    wizard.write()
    undo(wizard)

    assert seats(staff_client, "Bank").selected == ["?"]


def test_adding_needs_the_permission(staff_client):
    Permission.objects.get(codename="add_institution").group_set.clear()
    wizard = seats(staff_client, "Bank")

    assert "Add as new" not in wizard.questions["meaning-0"]
    assert "new-meaning-0" not in wizard.form("answer").fields
    wizard.choose("+").write()
    assert institutions() == []
    assert not Seat.objects.exists()


def test_skip_all_spares_an_institution_added_meanwhile(staff_client):
    wizard = Wizard(staff_client, "plans", PLANS)
    build.institution("funder", FUNDER)
    wizard.press("answer", {"leave-out-rest": "on"}).write()

    assert pledges() == [5_000_000]


def test_plans_add_their_institutions(staff_client):
    Wizard(staff_client, "plans", PLANS).choose("+", "+", "+").write()
    plan = ActionPlan.objects.get()

    assert plan.lead.name == "اتاق نمونه"
    assert plan.partners.get().name == "Union"
    assert plan.fundings.get().institution.name == FUNDER


def test_undoing_plans_removes_their_institutions(staff_client):
    wizard = Wizard(staff_client, "plans", PLANS).choose("+", "+", "+")
    wizard.write()
    undo(wizard)

    assert institutions() == []


def test_unnamed_funder_can_be_typed(staff_client):
    wizard = Wizard(staff_client, "plans", [["Plan", "Activity", "Budget (rials)"], ["Fair", "Stand", 5_000_000]])
    wizard.press("answer", {"new-value-institution": "Bank"}).write()

    assert ActionPlan.objects.get().fundings.get().institution.name == "Bank"


@pytest.mark.parametrize(("importer", "head", "model"), SECTORS)
def test_sector_is_added_and_undone(staff_client, importer, head, model):
    wizard = Wizard(staff_client, importer, [[head, "Section"], ["Looms", "Carpets"]]).choose("+")
    assert "“Carpets” will be added as a new sector. Its name is public." in wizard.items("notes")
    assert not Section.objects.exists()

    wizard.write()
    assert model.objects.get().sections.get().name == "Carpets"

    undo(wizard)
    assert not Section.objects.exists()


def test_members_sector_needs_the_permission(client, facilitator):
    client.force_login(facilitator)
    wizard = Wizard(client, "firms", [["Company", "Section"], ["Looms", "Carpets"]])

    assert "Add as new" not in wizard.questions["meaning-0"]
    wizard.choose("+").write()
    assert not Section.objects.exists()


def test_other_words_cannot_be_added(staff_client):
    wizard = Wizard(staff_client, "firms", [["Company", "Size"], ["Looms", "start-up"]])

    assert "Add as new" not in wizard.questions["meaning-0"]
