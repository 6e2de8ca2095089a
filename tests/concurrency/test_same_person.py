"""Two answers about one account, sent at once."""

import time

import pytest
from django.db import connection
from django.test import Client
from django.urls import reverse

from accounts.domain.roles import FIRM_REPRESENTATIVE
from accounts.models import User
from accounts.services import give_role, identity
from members.services import people
from tests.concurrency.gate import PATIENCE, Gate
from tests.support import build
from tests.support.succession import Office, answer, has_access, open_page

pytestmark = [
    pytest.mark.race,
    pytest.mark.postgresql,  # SQLite runs one writing transaction at a time
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("english"),
]


def wait_for_a_blocked_request():
    deadline = time.monotonic() + PATIENCE
    query = "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
    with connection.cursor() as cursor:
        while not cursor.execute(query).fetchone():
            assert time.monotonic() < deadline, "The second request does not wait for the first."
            time.sleep(0.05)  # PostgreSQL has no event for a request that begins to wait


@pytest.mark.parametrize(
    "answers",
    [
        [("institution", "Mina", "no"), ("network", "Reza", "yes")],
        [("network", "Reza", "yes"), ("institution", "Mina", "no")],
        [("application", "Mina", "no"), ("institution", "Sara", "no")],
        [("invitation", "Mina", "no"), ("registration", "Sara", "no")],
        [("registration", "Reza", "yes"), ("invitation", "Mina", "no")],
        [("institution", "Mina", "no"), ("invitation", "Sara", "no")],
    ],
    ids=str,
)
def test_the_first_answer_wins_and_the_second_is_refused(monkeypatch, answers):
    build.cluster()
    office = Office()
    office.remove_reza()
    posts = []
    for route, name, word in answers:
        office.admin = Client()
        office.admin.force_login(office.clerk)
        posts.append((getattr(office, route)(name), word))

    with Gate() as gate:
        monkeypatch.setattr(identity, "check_holder", gate.after(identity.check_holder))
        first = gate.begin(lambda: answer(*posts[0]))
        gate.hold(1)
        second = gate.begin(lambda: answer(*posts[1]))
        wait_for_a_blocked_request()

    first.result().accepted()
    assert second.result().errors
    assert office.holder.full_name == answers[0][1]
    assert [user for user in User.objects.all() if has_access(user)] == [office.holder]


def test_accepting_while_the_account_is_closed_does_not_deadlock(monkeypatch):
    build.cluster()
    office = Office()
    give_role(user=office.reza, role=FIRM_REPRESENTATIVE, by=None)  # a new role would be an edit conflict
    accept = open_page(office.his_session, office.invite()).form("position")
    edit = open_page(office.admin, reverse("admin:accounts_user_change", args=[office.reza.pk])).form("is_active")

    with Gate() as gate:
        monkeypatch.setattr(people, "claim_invitation", gate.after(people.claim_invitation))
        first = gate.begin(accept.submit)
        gate.hold(1)
        second = gate.begin(lambda: edit.submit({"is_active": None}))
        wait_for_a_blocked_request()

    first.result()
    second.result().accepted()
    assert office.firm.representatives.filter(user=office.reza, user__is_active=False).exists()
