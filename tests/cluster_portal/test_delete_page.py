"""The confirmation of Delete."""

import pytest

from members.models import Network
from tests.members import build_firms
from tests.simulation.browser import Browser
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
NETWORKS = "/en/admin/members/network/"


@pytest.fixture
def browser(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    made = Browser(None, lambda: None)
    made.client = client
    return made


def network(key):
    return Network.objects.create(key=key, name=key.title(), kind="business", legal_form="consortium")


def test_a_lone_record_has_its_title_one_button_and_cancel(browser):
    row = network("buyers")

    page = browser.open(f"{NETWORKS}{row.pk}/delete/")

    assert page.text.endswith("Network: Buyers This cannot be undone. Delete Cancel")
    assert page.tree.xpath("//main//form//button/@class") == ["btn danger"]
    assert page.tree.xpath("//main//form//a/@href") == [f"{NETWORKS}{row.pk}/change/"]


def test_related_rows_are_listed_and_deleted(browser):
    row = network("buyers")
    row.members.create(firm=build_firms.firm("Karun Data"), joined_on=build.APPROVAL_DAY)
    url = f"{NETWORKS}{row.pk}/delete/"

    assert "These related records are deleted too: Network member: Karun Data" in browser.open(url).text
    submit_form(browser.client, url, button="Delete")
    assert not Network.objects.exists()


def test_selected_records_are_listed_and_deleted(browser):
    chosen, kept = [network("buyers"), network("sellers")], network("others")

    page = browser.post(NETWORKS, {"action": "delete_selected", "_selected_action": [row.pk for row in chosen]})
    page.form("post").submit()

    assert "Network: Buyers Network: Sellers" in page.text
    assert list(Network.objects.all()) == [kept]
