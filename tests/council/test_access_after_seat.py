"""Roles and offices that outlast a seat are shown, and can be ended."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group

from accounts.domain import roles
from core import modules
from council.models import Cluster
from filing.data_checks import open_findings
from handover.models import NetworkOfficer
from persian.jalali import today
from post.models import Message
from tests.handover import build_handover
from tests.support import build
from tests.support.close_vote import seat_url
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)
TASK = "still has the supervisor’s role"


@pytest.fixture
def seat(supervisor):
    return build.seat(supervisor.full_name, role="supervisor", user=supervisor)


@pytest.fixture
def clerk(staff_client, staff):
    staff.groups.add(Group.objects.get(name=roles.ADMINISTRATOR))
    return staff_client


def end(client, seat, day):
    return submit_form(client, seat_url(seat), {"valid_to": day}).accepted()


def is_listed(client):
    return TASK in client.get("/en/admin/").text


def test_end_date_says_that_the_role_stays(clerk, seat):
    page = end(clerk, seat, today() + DAY)

    assert "keeps the role “technical supervisor”" in page.text
    assert f"/en/admin/accounts/user/{seat.user_id}/change/" in page.links
    assert not is_listed(clerk)


def test_staff_are_sent_to_the_administrator(staff_client, seat):
    assert "Ask the administrator to remove the role." in end(staff_client, seat, today()).text
    assert is_listed(staff_client)
    assert "/accounts/user/" not in staff_client.get("/en/admin/").text


def test_unlinked_supervisor_may_have_an_account(clerk):
    assert "If Reza has an account" in end(clerk, build.seat("Reza", role="supervisor"), today()).text


def test_lapsing_role_needs_no_warning(clerk, council_member):
    assert "keeps the role" not in end(clerk, build.seat(user=council_member), today()).text


@pytest.mark.parametrize("remedy", ["role", "seat", "account"])
def test_listed_until_resolved(clerk, seat, supervisor, remedy):
    end(clerk, seat, today())
    assert is_listed(clerk)

    if remedy == "role":
        supervisor.groups.clear()
    elif remedy == "seat":
        build.seat(role="supervisor", user=supervisor, valid_from=today() + DAY)
    else:
        supervisor.is_active = False
        supervisor.save()

    assert not is_listed(clerk)


def test_supervisor_needs_no_seat(clerk, supervisor):
    assert not is_listed(clerk)


def test_deleted_seat_is_for_review(seat):
    seat.delete()

    [finding] = open_findings("council.roles_without_seat")

    assert "can still read" in finding.problem


def test_form_tells_alternate_from_successor(staff_client, seat):
    page = staff_client.get("/admin/council/seat/add/").text

    assert "عضو علی‌البدل" in page
    assert "جانشین عضو" not in page


def test_officers_need_no_handover(staff_client):
    Cluster.objects.update(modules=dict.fromkeys(modules.registered(), True) | {"handover": False})
    network = build_handover.network()
    officers = "/en/admin/handover/networkofficer/"
    assert officers in staff_client.get(f"/en/admin/members/network/{network.pk}/change/").text

    values = {"network": network.pk, "person": "mina@example.org", "full_name": "Mina", "valid_from": "1403/01/01"}
    submit_form(staff_client, f"{officers}add/", values).accepted()
    body = Message.objects.get(to="mina@example.org").body
    submit_form(staff_client, f"{officers}{NetworkOfficer.objects.get().pk}/change/", {"valid_to": today()}).accepted()

    assert NetworkOfficer.objects.get().valid_to == today()
    assert "handover" not in body
    assert "واگذار" not in body
    assert not modules.allows("urls", "admin:handover_next_steps")
