"""Staff may leave a member's size unrecorded. The firm's own forms still ask for it."""

import pytest
from django.core.exceptions import ValidationError

from core.admin.changelist import SHORT
from members.models import Firm, ImportJob
from members.services import imports
from members.services.merging import merge_firms
from members.services.registration import write_firm
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Company", "Size"]


@pytest.fixture
def office(client, staff):
    client.force_login(staff)
    return client


def sizes():
    return dict(Firm.objects.values_list("name", "size"))


def profile_form(firm):
    person = build_firms.representative(firm).user
    return Person(person).open(build_firms.account_url(firm, "desk_profile")).form("size")


def test_staff_add_a_firm_without_size(staff):
    page = Person(staff).admin("members_firm_add")
    assert page.tree.xpath("//select[@name='size']/option[@selected]/text()") == ["Not recorded"]

    page.form("size").submit({"name": "Looms"}).accepted()

    assert sizes() == {"Looms": ""}


@pytest.mark.parametrize(("stored", "chosen"), [("", ""), ("micro", ""), ("", "small")])
def test_staff_edit_the_size(staff, stored, chosen):
    firm = build_firms.firm("Looms", size=stored)
    form = Person(staff).admin("members_firm_change", firm.pk).form("size")

    form.submit({"size": chosen, "contact_person": "Sara"}).accepted()

    assert sizes() == {"Looms": chosen}


def test_list_filters_unrecorded_sizes(staff):
    build_firms.firm("Looms", size="")
    build_firms.firm("Dyes", size="micro")
    for _ in range(SHORT):
        build_firms.firm(size="small")
    assert "size__exact=unrecorded" in Person(staff).admin("members_firm_changelist").source

    for size, name in (("unrecorded", "Looms"), ("micro", "Dyes")):
        page = Person(staff).admin("members_firm_changelist", size__exact=size)
        assert [firm.name for firm in page.response.context["cl"].result_list] == [name]


def test_own_profile_asks_for_size():
    page = profile_form(build_firms.firm("Looms", size="")).submit({"about": "Carpets"})

    assert list(page.response.context["form"].errors) == ["size"]
    assert page.form("size").values["about"] == ["Carpets"]


def test_producers_profile_needs_no_size():
    profile_form(build_firms.producer("Zahra", size="")).submit({"about": "Carpets"}).accepted()

    assert sizes() == {"Zahra": ""}


def test_application_needs_a_size():
    with pytest.raises(ValidationError) as refusal:
        write_firm(build_firms.firm(), {"size": "", "sections": [], "capabilities": []})

    assert list(refusal.value.message_dict) == ["size"]


def test_public_pages_claim_no_size():
    firm = build_firms.firm("Looms", size="")

    assert "10 people" not in Person().open(f"/en/members/{firm.slug}/").text
    assert "Looms" in Person().open("/en/members/").text
    assert "Looms" not in Person().open("/en/members/", {"size": "micro"}).text
    assert not Person().open(f"/api/v1/firms/{firm.slug}").json()["size"]


@pytest.mark.parametrize(("kept", "other"), [("", "small"), ("small", "")])
def test_merge_keeps_the_known_size(staff, kept, other):
    keep = build_firms.firm("Looms", size=kept)

    merge_firms(keep=keep, duplicate=build_firms.firm(size=other, national_id=None), by=staff)

    assert sizes()["Looms"] == "small"


def test_skipped_word_leaves_size_unrecorded(office):
    Wizard(office, "firms", [HEADS, ["Looms", "start-up"]]).choose("").write()

    assert sizes() == {"Looms": ""}


def test_blank_cell_never_erases_a_size(office):
    heads = [*HEADS, "City"]
    Wizard(office, "firms", [heads, ["Looms", "small", "Yazd"]]).write()

    Wizard(office, "firms", [heads, ["Looms", "", ""]]).press("empty").write()

    assert Firm.objects.values_list("size", "city").get() == ("small", "")


def test_later_list_fills_in_the_size(office):
    build_firms.firm("Looms", size="", national_id=None)
    wizard = Wizard(office, "firms", [HEADS, ["Looms", 12]])
    assert "its size becomes public" in wizard.text()

    wizard.write()

    assert sizes() == {"Looms": "small"}


def test_later_list_replaces_no_size(office):
    build_firms.firm("Looms", size="micro", national_id=None)

    assert "open its page: Size." in Wizard(office, "firms", [HEADS, ["Looms", 12]]).text()


def test_earlier_releases_question_is_dropped(office):
    wizard = Wizard(office, "firms", [["Company"], ["Looms"]])
    ImportJob.objects.update(state="matching", findings={"questions": {"missing": ["size"]}})
    wizard.show(office.get(wizard.address))
    assert wizard.questions == {}

    wizard.press("answer", {"value-size": "micro"}).write()

    assert sizes() == {"Looms": ""}


def test_earlier_releases_answer_is_ignored(office):
    wizard = Wizard(office, "firms", [["Company"], ["Looms"]])
    ImportJob.objects.update(state="checking", claimed_at=None, answers={"values": {"size": "micro"}})
    imports.run_waiting()
    wizard.show(office.get(wizard.address))

    wizard.write()

    assert sizes() == {"Looms": ""}
