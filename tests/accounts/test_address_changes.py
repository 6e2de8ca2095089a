"""A verified change of address reaches the apps and the outbox; an unverified one moves nothing."""

import datetime as dt

import pytest
from django.core import mail
from django.urls import reverse

from accounts.domain.links import PersonalLink
from accounts.models import User
from accounts.notifications.message_kinds import APPOINTMENT
from accounts.registries import address_changes
from accounts.services.proof import note_earlier, settle_addresses
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from tests.accounts.addresses import change_email, change_mobile, sign_in
from tests.accounts.codes import code_sent_to
from tests.accounts.test_proof import edit
from tests.support import build

pytestmark = pytest.mark.django_db
OLD, NEW, OLD_MOBILE, NEW_MOBILE = "old@example.org", "new@example.org", "+989120000001", "+989120000002"
LINK = PersonalLink(
    purpose="own", lifetime=dt.timedelta(days=1), find=lambda key: User.objects.get(pk=key), holders=lambda user: [user]
)


@pytest.fixture
def reported(monkeypatch):
    changes = []
    monkeypatch.setitem(address_changes._handlers, "test", lambda change: changes.append((change.old, change.new)))
    return changes


@pytest.fixture
def person(client):
    user = build.user(email=OLD, mobile=OLD_MOBILE)
    sign_in(client, user)
    return user


def queued(key, to=OLD, **more):
    return send_later(**{"channel": "mail", "to": to, "subject": key, "body": "text", "key": key} | more)


def delivered():
    mail.outbox.clear()
    deliver_due()
    return {sent.subject: sent for sent in mail.outbox}


def test_each_change_is_reported_once(client, person, reported):
    change_email(client, NEW)
    change_mobile(client, NEW_MOBILE)

    assert reported == [(OLD, NEW), (OLD_MOBILE, NEW_MOBILE)]


def test_nothing_is_reported_before_the_code_is_entered(client, person, reported):
    client.post(reverse("account_email"), {"email": NEW, "action_add": ""})
    client.post(reverse("account_change_phone"), {"phone": NEW_MOBILE})

    assert reported == []


def test_unsent_messages_go_to_the_new_address_with_links_that_open(client, person):
    queued("sent")
    deliver_due()
    queued("owned", owner=person, kind=APPOINTMENT, body=f"https://x.example/a/{LINK.token(person.pk, user=person)}/")
    queued("from before kinds")
    queued("written", to="firm@example.org", author=OLD, reply_to=OLD)

    change_email(client, NEW)

    sent = delivered()
    assert [sent[key].to for key in ("owned", "from before kinds")] == [[NEW], [NEW]]
    assert LINK.open(sent["owned"].body.split("/")[-2]).address == NEW
    assert sent["written"].reply_to == [NEW]
    assert Message.objects.get(key="sent").to == OLD
    assert list(Message.objects.filter(to=OLD, state="sent").exclude(key="sent").values_list("kind_name")) == [
        ("accounts.notice",)
    ]


def test_a_waiting_sms_goes_to_the_new_number(client, person):
    queued("reminder", to=OLD_MOBILE, channel="sms")

    change_mobile(client, NEW_MOBILE)

    assert Message.objects.get(key="reminder").to == NEW_MOBILE


def test_an_address_that_staff_typed_gets_nothing_until_it_is_verified(client, administrator, reported):
    person = build.user(email=OLD)
    queued("early")
    edit(administrator, person, email=NEW)

    assert "early" not in delivered()
    assert Message.objects.get(key="early").drop_reason == "address_changed"
    assert reported == [(OLD, "")]

    asked = client.post(reverse("account_request_login_code"), {"login": NEW})
    client.post(asked.url, {"code": code_sent_to(NEW)})
    assert reported == [(OLD, ""), (OLD, NEW)]


def test_an_address_that_was_never_verified_is_not_followed(client, administrator, reported):
    """Otherwise somebody else's messages and rows would move to this account."""
    person = build.user(email=None, mobile=OLD_MOBILE)
    edit(administrator, person, email=OLD)
    queued("for somebody else")
    sign_in(client, person)

    change_email(client, NEW)

    assert User.objects.get(pk=person.pk).email == NEW
    assert (reported, list(person.earlier_addresses.all())) == ([], [])
    assert Message.objects.get(key="for somebody else").to == OLD


def test_an_address_that_another_account_has_taken_since_stays_with_that_account(reported):
    person = build.user(email=NEW)
    note_earlier(person, OLD)
    queued("theirs", owner=build.user(email=OLD))

    settle_addresses(person)

    assert (reported, Message.objects.get().to) == ([], OLD)
