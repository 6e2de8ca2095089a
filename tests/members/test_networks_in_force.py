"""Network memberships count from their first day to their last, and only for members of the cluster."""

import datetime as dt

import pytest
from django.urls import reverse

from members.domain.neighbours import firms_in, neighbours_of, networks_of
from members.models import Firm, Network, NetworkMember
from persian.jalali import today
from tests.members import build_firms

pytestmark = pytest.mark.django_db


def day(offset):
    return None if offset is None else today() + dt.timedelta(days=offset)


def member(network, joined=-100, left=None, **fields):
    firm = build_firms.firm(**fields)
    NetworkMember.objects.create(network=network, firm=firm, joined_on=day(joined), left_on=day(left))
    return firm


def network(**fields):
    return Network.objects.create(key="n", kind="business", name="شبکه", legal_form="agreement", **fields)


def test_pages_and_permissions_agree_on_who_is_a_member_today(client):
    ours = network()
    own, leaving = member(ours), member(ours, left=30)
    coming, gone = member(ours, joined=30), member(ours, left=-1)
    suspended = member(ours, state=Firm.State.SUSPENDED)

    page = client.get(reverse("members:network_detail", args=["n"])).context

    assert {row["slug"] for row in page["members"].listed} == {own.slug, leaving.slug}
    assert ([row["slug"] for row in page["former"].listed], page["members"].hidden) == ([gone.slug], 0)
    assert client.get(reverse("members:network_list")).context["networks"][0].firms == 2
    assert list(neighbours_of(own)) == [leaving]
    assert {row.firm for row in firms_in(ours.pk)} == {own, leaving, suspended}
    assert [networks_of(firm).exists() for firm in (leaving, coming, gone)] == [True, False, False]
    assert not client.get(reverse("members:firm_detail", args=[coming.slug])).context["memberships"]


@pytest.mark.parametrize(("offset", "exists"), [(1, True), (0, False)])
def test_a_network_exists_until_the_day_it_is_dissolved(client, offset, exists):
    own = member(network(dissolved_on=day(offset)))

    page = client.get("/en" + reverse("members:network_list"))

    assert (networks_of(own).exists(), page.context["networks"][0].firms) == (exists, int(exists))
    assert ("dissolved on" in page.text, "ends on" in page.text) == (not exists, exists)
