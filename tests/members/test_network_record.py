"""A network's record page in the admin, and adding its joint actions."""

import datetime as dt

import pytest
from django.contrib.auth.models import Permission
from django.urls import reverse

from members.models import Network
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")


@pytest.fixture
def network(client, staff):
    client.force_login(staff)
    network = Network.objects.create(key="weavers", name="Weavers", kind="business", legal_form="agreement")
    network.members.create(firm=build_firms.firm("Looms"), joined_on=dt.date(2024, 5, 1))
    network.actions.create(title="Wool purchase", done_on=dt.date(2024, 6, 1))
    return network


def record(client, network):
    return client.get(reverse("admin:members_network_change", args=[network.pk]))


def test_record_lists_members_and_actions(client, network):
    members, actions = record(client, network).context["row_lists"]
    assert [(str(row.title), row.aside) for row in members.rows] == [("Looms", "Since 1 May 2024")]
    assert [str(row.title) for row in actions.rows] == ["Wool purchase"]


def test_lists_need_their_permissions(client, network):
    client.force_login(reader := build.user(is_staff=True))
    reader.user_permissions.add(Permission.objects.get(codename="view_network"))
    assert record(client, network).context["row_lists"] == []


def test_form_has_only_members(client, network):
    form = client.get(record(client, network).context["row_lists"][0].link.url)
    assert "members-TOTAL_FORMS" in form.text
    assert "actions-TOTAL_FORMS" not in form.text


def test_network_action_needs_no_firms(client, network):
    submit_form(client, record(client, network).context["row_lists"][1].link.url, {"title": "Fair"}).accepted()
    assert network.actions.filter(title="Fair").exists()


def test_other_action_needs_firms(client, network):
    page = submit_form(client, reverse("admin:members_jointaction_add"), {"title": "Fair"})
    assert "Choose at least two firms." in page.text
