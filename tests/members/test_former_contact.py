"""A firm's stored contact may be the address of somebody who has left it."""

import pytest
from django.contrib.auth.models import Permission
from django.core.exceptions import ValidationError
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone

from members.domain.contacts import current_contact
from members.services.colleagues import remove_representative, restore_representative
from members.services.people import invite_representative, stop_representing
from members.services.staff_entry import invite_contact
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")
EMAIL, PHONE, MOBILE = "reza@example.org", "09161234567", "+989161234567"
MARK = "may belong to someone who no longer represents this member"


@pytest.fixture
def clerk(client):
    client.force_login(user := build.user(is_staff=True, is_superuser=True))
    return user


@pytest.fixture(params=[{"email": EMAIL}, {"email": None, "mobile": MOBILE}], ids=["email", "mobile"])
def removed(clerk, request):
    """His account has only one of the contact's two addresses."""
    firm = build_firms.firm(contact_person="Reza", contact_email=EMAIL, contact_phone=PHONE)
    row = build_firms.representative(firm, build.user("Reza", **request.param))
    remove_representative(representative=row, by=clerk, reason="Dismissed")
    return row


def member_url(firm):
    return reverse("admin:members_firm_change", args=[firm.pk])


def invite_url(firm):
    return reverse("admin:members_firm_action", args=[firm.pk, "invite"])


def restore_url(row):
    return reverse("admin:members_representative", args=[row.pk, "restore"])


def test_removed_person_is_not_invited(client, removed, clerk):
    assert invite_url(removed.firm) not in client.get(member_url(removed.firm)).text
    with pytest.raises(ValidationError) as refusal:
        invite_contact(firm=removed.firm, by=clerk)
    assert refusal.value.code == "unreachable"


def test_leaving_ends_an_invitation_to_oneself(clerk):
    firm, user = build_firms.firm(), build.user("Reza", email=EMAIL)
    build_firms.representative(firm, clerk)
    invite_representative(firm=firm, contact=EMAIL, by=clerk)
    build_firms.representative(firm, user)

    stop_representing(firm=firm, user=user)

    assert not firm.invitations.open().exists()


def test_member_page_marks_the_addresses(client, removed):
    page = client.get(member_url(removed.firm)).text
    assert page.count(MARK) == 2
    assert "Edit the contact" in page
    assert page.count(restore_url(removed)) == 2
    assert f'value="{EMAIL}"' in page


def test_other_address_is_named_and_invited(client, removed):
    firm = removed.firm
    submit_form(client, member_url(firm), {"contact_person": "Mina", "contact_email": "mina@example.org"}).accepted()
    assert client.get(member_url(firm)).text.count(restore_url(removed)) == 1
    assert "Mina receives a link at mina@example.org" in client.get(invite_url(firm)).text
    submit_form(client, invite_url(firm), button="Invite to manage the page").accepted()
    assert firm.invitations.get().contact == "mina@example.org"


def test_account_form_is_not_prefilled(client, removed, no_messages):
    page = client.get(reverse("admin:members_firm_account"), {"firm": removed.firm.tracking_code})
    assert page.context["form"].initial == {"firm": removed.firm, "full_name": "", "contact": ""}
    assert "Edit the contact" in page.text
    assert restore_url(removed) in page.text


def test_links_need_their_permissions(client, removed):
    reader = build.user(is_staff=True)
    reader.user_permissions.add(Permission.objects.get(codename="view_firm"))
    client.force_login(reader)
    page = client.get(member_url(removed.firm)).text
    assert MARK in page
    assert "Edit the contact" not in page
    assert restore_url(removed) not in page


def test_buyers_see_it_only_after_a_return(removed, clerk):
    def shown():
        return render_to_string("market/needs/mine/contact.html", {"firm": removed.firm})

    assert [word for word in ("Reza", EMAIL, PHONE) if word in shown()] == []
    restore_representative(representative=removed, by=clerk, reason="A mistake")
    assert [word for word in ("Reza", EMAIL, PHONE) if word not in shown()] == []


def test_landline_and_name_stay(removed):
    removed.firm.contact_phone = "06133330000"
    contact = current_contact(removed.firm)
    assert (contact.name, contact.phone, contact.former) == ("Reza", "06133330000", [EMAIL])


def test_earlier_address_counts_until_a_colleague_has_it(removed):
    firm = removed.firm
    firm.contact_email = "office@example.org"
    removed.user.earlier_addresses.create(address=firm.contact_email)
    assert current_contact(firm).email == ""
    build_firms.representative(firm, build.user(email=firm.contact_email))
    assert current_contact(firm).email == firm.contact_email


@pytest.mark.parametrize("has_left", [True, False])
def test_own_leaving_and_closed_account_count(has_left):
    firm, user = build_firms.firm(contact_email=EMAIL), build.user(email=EMAIL, is_active=has_left)
    build_firms.representative(firm, user, left_at=timezone.now() if has_left else None)
    assert current_contact(firm).former == [EMAIL]


def test_leaving_another_firm_does_not_count(removed):
    assert current_contact(build_firms.firm(contact_email=EMAIL)).email == EMAIL


def test_name_without_an_address_stays():
    assert current_contact(build_firms.firm(contact_person="Reza")).name == "Reza"


def test_other_mobile_needs_no_restoring(client, removed):
    submit_form(client, member_url(removed.firm), {"contact_phone": "09169990000"}).accepted()
    assert client.get(member_url(removed.firm)).text.count(restore_url(removed)) == 1
