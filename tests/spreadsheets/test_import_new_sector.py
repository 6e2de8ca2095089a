"""An unknown sector in an import comes with the link to add it."""

import pytest

from actionplans.models import ActionPlan
from members.models import Firm
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def add_links(wizard):
    return wizard.document.xpath("//main//a[contains(@href, '/section/add/')]/@href")


@pytest.mark.parametrize(("importer", "head", "model"), [("firms", "Company", Firm), ("plans", "Plan", ActionPlan)])
def test_added_sector_is_then_read(client, staff, importer, head, model):
    build.year(1404, "planning")
    client.force_login(staff)
    wizard = Wizard(client, importer, [[head, "Section"], ["Looms", "Carpets"]])
    [link] = add_links(wizard)

    submit_form(client, link, button="Save").accepted()
    wizard.choose().write()

    assert model.objects.get().sections.get().name == "Carpets"


def test_link_needs_the_permission(client, facilitator):
    client.force_login(facilitator)
    wizard = Wizard(client, "firms", [["Company", "Section"], ["Looms", "Carpets"]])

    assert list(wizard.questions) == ["meaning-0"]
    assert add_links(wizard) == []


def test_other_words_get_no_link(client, staff):
    client.force_login(staff)
    wizard = Wizard(client, "firms", [["Company", "Size"], ["Looms", "start-up"]])

    assert list(wizard.questions) == ["meaning-0"]
    assert add_links(wizard) == []
