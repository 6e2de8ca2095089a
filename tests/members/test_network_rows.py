"""A network's rows are checked and saved as a whole."""

import datetime as dt

import pytest
from django.contrib import admin

from filing.versions import RowChanged
from members.admin.lists import NetworkMemberInline
from members.models import Network
from tests.members import build_firms
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
JOINED = dt.date(2024, 4, 1)


@pytest.fixture
def network():
    made = Network.objects.create(key="buyers", name="شبکه خرید", kind="business", legal_form="consortium")
    for name in ("داده دز", "پویش"):
        made.members.create(firm=build_firms.firm(name), joined_on=JOINED)
    return made


@pytest.fixture
def save(client, facilitator, network):
    client.force_login(facilitator)
    url = f"/en/admin/members/network/{network.pk}/change/?edit"
    return lambda values: submit_form(client, url, values)


def rows_of(network):
    return list(network.members.order_by("pk").values_list("firm", "left_on"))


def test_two_rows_swap_their_firms(save, network):
    (first, _), (second, _) = rows_of(network)

    save({"members-0-firm": second, "members-1-firm": first})

    assert rows_of(network) == [(second, None), (first, None)]


def test_a_firm_is_deleted_and_added_again(save, network):
    (first, _), (second, _) = rows_of(network)

    save({"members-0-DELETE": "on", "members-2-firm": first, "members-2-joined_on": "2024-06-01"})

    assert rows_of(network) == [(second, None), (first, None)]


def test_a_firm_leaves_and_returns_in_one_save(save, network):
    (first, _), (second, _) = rows_of(network)

    save({"members-0-left_on": "2024-05-01", "members-2-firm": first, "members-2-joined_on": "2024-06-01"})

    assert rows_of(network) == [(first, dt.date(2024, 5, 1)), (second, None), (first, None)]


def test_a_firm_has_several_past_memberships(save, network):
    (first, _), _second = rows_of(network)

    save({"members-0-left_on": "2024-05-01", "members-1-firm": first, "members-1-left_on": "2024-07-01"})

    assert rows_of(network) == [(first, dt.date(2024, 5, 1)), (first, dt.date(2024, 7, 1))]


def checked_rows(network, rf, user):
    """A valid formset in which the first member leaves, not yet saved."""
    request = rf.get("/")
    request.user = user
    member = network.members.first()
    data = {"members-TOTAL_FORMS": 1, "members-INITIAL_FORMS": 1, "members-0-id": member.pk}
    data |= {"members-0-firm": member.firm_id, "members-0-joined_on": "1403/01/13", "members-0-left_on": "1403/05/01"}
    rows = NetworkMemberInline(Network, admin.site).get_formset(request, network)(data, instance=network)
    assert rows.is_valid()
    return rows


def test_a_row_changed_between_check_and_write_is_not_overwritten(network, rf, facilitator):
    rows = checked_rows(network, rf, facilitator)
    network.members.update(joined_on=dt.date(2024, 4, 2))

    with pytest.raises(RowChanged):
        rows.save()


def test_saving_without_commit_writes_nothing(network, rf, facilitator):
    before = rows_of(network)

    checked_rows(network, rf, facilitator).save(commit=False)

    assert rows_of(network) == before
