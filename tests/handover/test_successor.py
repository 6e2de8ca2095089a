"""Who takes over accounts and tasks."""

import pytest
from allauth.mfa.models import Authenticator
from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils import timezone

from accounts.domain import roles
from accounts.models import User
from handover.admin.next_steps import has_own_people
from handover.documents.checklist import duty_row
from handover.domain.successor import has_successor_signed_in
from handover.services.roles import move_roles
from persian.jalali import today
from tests.handover import build_handover
from tests.support import build
from tests.support.ending import morning, sign_off
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(morning(1404, 1, 16))
    return build.year(verification_interval=3)


@pytest.fixture
def clerk():
    return User.objects.create_superuser("clerk@example.org", full_name="Clerk")


@pytest.fixture
def member():
    """Has had an account for years."""
    return build.user(joined_at=morning(1401, 1, 1), last_login=morning(1404, 1, 1))


def appoint(user, by, names=(roles.ADMINISTRATOR, roles.STAFF)):
    Person(by).change("accounts_user", user, groups=[group.pk for group in Group.objects.filter(name__in=names)])


def sign_in(user):
    User.objects.filter(pk=user.pk).update(last_login=timezone.now())


@pytest.mark.engines
def test_successor_must_sign_in_with_the_role(clerk, member):
    appoint(member, clerk)
    assert not has_successor_signed_in()
    sign_in(member)
    assert has_successor_signed_in()
    appoint(member, clerk, [roles.STAFF])
    assert not has_successor_signed_in()


def test_nobody_succeeds_themselves(clerk):
    appoint(clerk, clerk)
    sign_in(clerk)
    assert not has_successor_signed_in()


def test_earlier_administrator_is_no_successor(clerk, member, time_machine):
    time_machine.move_to(morning(1403, 5, 1))
    appoint(member, clerk)
    time_machine.move_to(morning(1404, 1, 16))
    sign_in(member)
    assert not has_successor_signed_in()


def test_transfer_makes_a_successor(administrator, facilitator, member):
    assert "Transfer roles" in Person(administrator).admin("ending").text
    Authenticator.objects.create(user=member, type="totp", data={})
    move_roles(leaving=facilitator, arriving=member, groups=[roles.FACILITATOR], by=administrator)
    sign_in(member)
    assert has_successor_signed_in()


def test_checklist_counts_roles_given_under_users(clerk, member):
    sign_off(clerk)
    assert not has_own_people(today())
    appoint(member, clerk)
    assert has_own_people(today())


def test_lone_account_is_led_to_users(clerk, member):
    person = Person(clerk)
    transfer = person.admin("handover_roles", leaving=clerk.email, arriving=member.email)
    for page in (person.admin("ending"), person.admin("handover_overview"), transfer):
        assert "give your successor the roles “administrator” and “industrial parks staff”" in page.text
    assert "full access" in transfer.text
    assert "full access" in person.admin("accounts_user_changelist").text


@pytest.mark.parametrize(("state", "owner"), [("transferred", "Parks"), ("accepted", "Weavers")])
def test_accepted_task_names_the_network(staff, state, owner):
    duty = build_handover.duty(
        state, holder=build.institution(name_en="Parks"), receiver=build_handover.network(name_en="Weavers")
    )
    officer = build_handover.officer(duty.receiver).user
    record = Person(staff).admin("handover_duty_change", duty.pk)
    assert f"Current owner {owner}" in Person().open("/en/handover/").text
    assert duty_row(duty)["giver"] == owner
    assert f"Current owner: {owner}" in Person(officer).open(reverse("handover:desk")).text
    assert f"Current owner {owner}" in record.text.replace(" (institution)", "")


def test_first_account_with_colleagues_transfers_roles(clerk, facilitator):
    assert "Transfer roles" in Person(clerk).admin("ending").text


@pytest.mark.parametrize(("month_of_leaving", "is_successor"), [(6, False), (12, True)])
def test_early_appointment_counts_once_the_giver_leaves(clerk, member, time_machine, month_of_leaving, is_successor):
    time_machine.move_to(morning(1403, 5, 1))
    appoint(member, clerk)
    User.objects.filter(pk=clerk.pk).update(is_active=False, last_login=morning(1403, month_of_leaving, 1))
    time_machine.move_to(morning(1404, 1, 16))
    sign_in(member)
    assert has_successor_signed_in() == is_successor


def test_appointment_before_an_early_sign_off_counts(clerk, member, time_machine):
    time_machine.move_to(morning(1403, 5, 1))
    appoint(member, clerk)
    time_machine.move_to(morning(1403, 6, 1))
    sign_off(clerk)
    sign_in(member)
    assert has_successor_signed_in()


def test_half_appointment_keeps_the_hint(clerk, member):
    appoint(member, clerk, [roles.STAFF])
    assert "give your successor the roles" in Person(clerk).admin("ending").text
