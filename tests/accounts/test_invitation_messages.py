"""The invitation to open an account is a personal link, and is sent only while it is needed."""

import pytest
from django.contrib.auth.hashers import make_password
from django.core import signing
from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from accounts.notifications.invitations import LINK, tell_appointed, token_of
from accounts.services.editing import account_words
from accounts.services.proof import take_over
from ops.setup.finish import make_administrator
from post.delivery import deliver_due
from post.models import Message
from tests.accounts.codes import code_sent_to
from tests.accounts.test_proof import edit
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def invited():
    return build.user(email="invited@example.org", is_proved=False)


def test_link_of_0_2_0_is_refused(client, invited):
    token = signing.dumps([invited.pk, invited.email], salt="accounts.invitation")

    response = client.post(reverse("accounts:invitation", args=[token]))

    assert response.status_code == 410
    assert "_auth_user_id" not in client.session


@pytest.mark.parametrize("change", [{"is_active": None}, {"email": "other@example.org"}])
def test_the_link_opens_nothing_once_the_account_is_closed_or_has_another_address(
    client, invited, administrator, change
):
    url = reverse("accounts:invitation", args=[token_of(invited, invited.email)])
    edit(administrator, invited, **change)

    assert client.post(url).status_code == 410
    assert "_auth_user_id" not in client.session


def test_a_waiting_invitation_is_dropped_once_the_person_has_signed_in_by_a_code(client, invited):
    invitation = tell_appointed(invited, account_words)
    asked = client.post(reverse("account_request_login_code"), {"login": invited.email})
    client.post(asked.url, {"code": code_sent_to(invited.email)})

    deliver_due()

    assert Message.objects.values_list("state", "body").get(pk=invitation.pk) == ("dropped", "")


def test_inviting_again_reports_who_cannot_be_reached(client, invited, administrator, settings):
    settings.SMS_GATEWAY = ""
    by_mobile = build.user("Nader", email=None, mobile="09120000001", is_proved=False)
    client.force_login(administrator)

    chosen = {"action": "invite_again", "_selected_action": [invited.pk, by_mobile.pk]}
    page = client.post("/en/admin/accounts/user/", chosen, follow=True)

    assert [str(one) for one in page.context["messages"]] == [
        "1 message was queued.",
        "Cannot be reached by email or SMS: Nader.",
    ]
    assert Message.objects.get().to == invited.email


def close_and_reopen(administrator, user):
    for is_active in (None, "on"):
        edit(administrator, user, is_active=is_active)
    user.refresh_from_db()
    assert user.is_active


@pytest.mark.parametrize("earlier_closures", [0, 1])
def test_reopening_an_account_does_not_revive_its_invitation(client, invited, administrator, earlier_closures):
    for _ in range(earlier_closures):
        close_and_reopen(administrator, invited)
    url = reverse("accounts:invitation", args=[token_of(invited, invited.email)])
    assert client.get(url).status_code == 200

    close_and_reopen(administrator, invited)

    assert client.post(url).status_code == 410
    assert "_auth_user_id" not in client.session


def test_a_new_invitation_opens_a_reopened_account(client, invited, administrator):
    close_and_reopen(administrator, invited)

    client.post(reverse("accounts:invitation", args=[token_of(invited, invited.email)]))

    assert client.session["_auth_user_id"] == str(invited.pk)


def test_a_link_without_a_version_survives_other_edits(client, invited, administrator):
    token = LINK.token(invited.pk, user=invited)
    edit(administrator, invited, language="en")

    client.post(reverse("accounts:invitation", args=[token]))

    assert client.session["_auth_user_id"] == str(invited.pk)


def test_only_the_new_invitation_is_sent_after_reopening(invited, administrator):
    old = tell_appointed(invited, account_words)
    close_and_reopen(administrator, invited)
    new = tell_appointed(invited, account_words, is_address_checked=True)

    deliver_due()

    assert dict(Message.objects.values_list("pk", "state")) == {old.pk: "dropped", new.pk: "sent"}


@pytest.mark.parametrize("is_invited_again", [False, True])
def test_a_code_activates_a_reopened_account_only_after_a_new_invitation(
    client, invited, administrator, is_invited_again
):
    tell_appointed(invited, account_words)
    deliver_due()
    close_and_reopen(administrator, invited)
    if is_invited_again:
        tell_appointed(invited, account_words, is_address_checked=True)

    asked = client.post(reverse("account_request_login_code"), {"login": invited.email})
    client.post(asked.url, {"code": code_sent_to(invited.email)})

    assert ("_auth_user_id" in client.session) == is_invited_again


def test_setup_does_not_revive_the_link_of_an_account_that_an_earlier_release_closed(client, invited):
    invited.earlier_addresses.create(address="former@example.org", until=invited.joined_at)
    token = LINK.token(invited.pk, user=invited)
    User.objects.filter(pk=invited.pk).update(is_active=False, closed_at=invited.joined_at)

    make_administrator(name="Sara", address=invited.email, password=make_password("typed in setup"))

    assert client.get(reverse("accounts:invitation", args=[token])).status_code == 410
    assert User.objects.values_list("is_active", "closed_at").get(pk=invited.pk) == (True, None)


@pytest.mark.parametrize("is_activated", [False, True])
def test_setup_sets_the_password_only_of_an_account_that_was_never_activated(client, is_activated):
    user = build.user(email="sara@example.org", is_proved=is_activated)
    token = token_of(user, user.email)

    make_administrator(name="Sara", address=user.email, password=make_password("typed in setup"))

    user.refresh_from_db()
    assert user.check_password("typed in setup") != is_activated
    assert client.get(reverse("accounts:invitation", args=[token])).status_code == 410


def test_a_code_is_refused_if_the_invitation_was_revoked_during_its_request(invited, administrator):
    tell_appointed(invited, account_words)
    stale = User.objects.get(pk=invited.pk)
    close_and_reopen(administrator, invited)

    with pytest.raises(ValidationError):
        take_over(stale, stale.email)


@pytest.mark.parametrize("facts", [None, {"covers_both": False}])
def test_an_invitation_that_an_earlier_release_queued_is_sent(invited, facts):
    tell_appointed(invited, account_words)
    Message.objects.update(facts=facts)

    deliver_due()

    assert Message.objects.get().state == "sent"
