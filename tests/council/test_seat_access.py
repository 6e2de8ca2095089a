"""A seat grants no role. Its page says so, and leads to the holder's account."""

import pytest
from django.urls import reverse

from accounts.domain import roles
from accounts.models import User
from council.models import Seat
from tests.actionplans.editing import elements, text_of
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


def address(seat):
    return f"/en/admin/council/seat/{seat.pk}/change/"


def links(page):
    return [link for note in elements(page, "#seat-access") for link in note.xpath(".//a/@href")]


@pytest.fixture
def owner(client, staff):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    return client


def test_a_seat_without_an_account_leads_to_a_new_one_with_the_name_and_role(owner):
    seat = build.seat("سارا امینی")

    [link] = links(owner.get(address(seat)))
    owner.post(link, form_with(owner.get(link), "full_name") | {"email": "sara@example.org"})
    user = User.objects.get(email="sara@example.org")
    owner.post(address(seat), form_with(owner.get(address(seat)), "person") | {"user": user.pk})

    assert (user.full_name, user.groups.get().name) == ("سارا امینی", roles.COUNCIL_MEMBER)
    assert (Seat.objects.get().user, text_of(owner.get(address(seat)), "#seat-access")) == (user, "")


def test_the_supervisors_seat_asks_for_the_supervisors_role(owner, facilitator, supervisor):
    lacking, complete = (
        owner.get(address(build.seat(role=Seat.Role.SUPERVISOR, user=user))) for user in (facilitator, supervisor)
    )

    assert "“technical supervisor”" in text_of(lacking, "#seat-access")
    assert links(lacking) == [reverse("admin:accounts_user_change", args=[facilitator.pk])]
    assert elements(complete, "#seat-access") == []


def test_staff_who_cannot_manage_users_are_told_whom_to_ask(client, staff):
    client.force_login(staff)

    page = client.get(address(build.seat()))

    assert (links(page), "Ask the administrator" in text_of(page, "#seat-access")) == ([], True)


def test_saving_a_seat_keeps_an_account_that_was_closed(owner, facilitator):
    seat = build.seat(user=facilitator)
    User.objects.filter(pk=facilitator.pk).update(is_active=False)

    page = owner.get(address(seat))
    owner.post(address(seat), form_with(page, "person") | {"decree_number": "12"})

    assert list(Seat.objects.values_list("user", "decree_number")) == [(facilitator.pk, "12")]
    assert "needs an active account" in text_of(page, "#seat-access")
