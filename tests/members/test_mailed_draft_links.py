"""The link that is mailed for a registration acts only for whoever has the draft's address today."""

import pytest
from django.core import signing
from django.urls import reverse

from accounts.services.drafts import draft_token, open_draft
from members.models import Firm, RegistrationDraft
from tests.members.registering import EMAIL, address, link_in, send
from tests.members.test_registration_links import ready
from tests.support import build
from tests.support.outbox import last_message

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("registration_choices")]


def mailed_tokens(draft):
    """The token that is mailed now, and the one that release 0.2.0 mailed."""
    mark = signing.Signer(salt="accounts.drafts").signature(draft.contact)[:8]
    key = draft_token(draft).partition(".")[0]
    released = signing.TimestampSigner(salt="members.registration", sep=".").sign(key + mark)
    return [link_in(last_message()).split("/")[-2], released]


def test_a_mailed_link_stops_opening_when_the_account_at_its_address_is_closed(client):
    user = build.user(email=EMAIL)
    _token, draft, _code = ready(client)
    mailed = mailed_tokens(draft)
    assert [open_draft(RegistrationDraft.objects, token) for token in mailed] == [(draft, True)] * 2

    type(user).objects.filter(pk=user.pk).update(is_active=False)

    assert [send(client, token).status_code for token in mailed] == [403, 403]
    assert Firm.objects.count() == 0


def test_the_link_to_a_mistyped_address_stops_opening_once_that_is_corrected(client):
    token, draft, _code = ready(client)
    mailed = mailed_tokens(draft)
    client.post(reverse("members:register_contact", args=[token]), {"contact": "right@example.org"})

    for old in mailed:
        page = client.get(address(old, "check"))
        assert (page.status_code, page.templates[0].name) == (403, "accounts/link_refused.html")
        assert send(client, old).status_code == 403
    draft.refresh_from_db()
    assert (draft.confirmed_at, Firm.objects.count()) == (None, 0)
