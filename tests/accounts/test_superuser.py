"""A superuser acts as the supervisor only in a cluster that has none."""

from pathlib import Path

import pytest
from django.contrib.auth.models import Permission

from accounts.domain import roles
from accounts.models import User
from tests.support import build
from tests.support.addresses import address, named_addresses
from tests.support.first_rows import count_from_the_first
from tests.support.world import make_world

pytestmark = pytest.mark.django_db
RESERVED = {
    "actionplans.add_supervisionvisit",
    "actionplans.add_verification",
    "actionplans.record_visit",
    "actionplans.verify_progress",
    "handover.add_assessment",
    "handover.add_assessmentevidence",
    "handover.assess_criterion",
}


@pytest.fixture
def owner():
    return build.user(is_staff=True, is_superuser=True)


def denied(user):
    everything = set().union(*roles.ROLES.values())
    found = {name for name in everything if not user.has_perm(name)}
    assert everything - user.get_all_permissions() == found
    return found


def test_supervisor_permissions_are_reserved(owner, supervisor):
    assert denied(owner) == RESERVED


def test_lone_owner_has_every_permission(owner):
    assert denied(owner) == set()


def test_closed_account_reserves_nothing(owner, supervisor):
    User.objects.filter(pk=supervisor.pk).update(is_active=False)
    assert denied(owner) == set()


def test_owner_may_hold_the_role(owner, supervisor):
    owner.groups.set(supervisor.groups.all())
    assert denied(owner) == set()


def test_explicit_permission_counts(owner, supervisor):
    owner.user_permissions.add(Permission.objects.get(codename="record_visit"))
    assert denied(owner) == RESERVED - {"actionplans.record_visit"}


def test_permissions_are_read_once(owner, supervisor, django_assert_num_queries):
    owner.get_all_permissions()
    with django_assert_num_queries(0):
        denied(owner)


def test_refusal_names_the_supervisor(client, owner, supervisor):
    client.force_login(owner)
    response = client.get("/en" + address("admin:actionplans_verify_desk", [], {}))
    assert response.status_code == 403
    assert "only the supervisor" in response.text


def supervisor_requests():
    """Yield the method and URL name of each request that the access table forbids to all other staff."""
    table = Path(__file__).parents[1] / "access_table.txt"
    for name, *columns in (line.split() for line in table.read_text().splitlines() if line.startswith("admin:")):
        for method, letters in zip(("get", "post"), columns, strict=True):
            council, supervisor, *office = letters[4:]
            if supervisor != "x" and {council, *office} == {"x"}:
                yield method, name


@pytest.mark.long
def test_every_supervisor_page(client, cast, owner, case):
    count_from_the_first()
    world, parameters, requests = make_world(cast), named_addresses(), list(supervisor_requests())
    client.force_login(owner)
    assert requests
    for method, name in requests:
        with case(method=method, name=name):
            send, url = getattr(client, method), address(name, parameters[name], world)
            assert send(url).status_code == 403
            User.objects.filter(groups__name=roles.SUPERVISOR).update(is_active=False)
            assert send(url).status_code in {200, 302, 409, 422}
