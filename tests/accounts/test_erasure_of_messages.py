"""Erasure takes the messages that a person owns or wrote, and nobody else's."""

import pytest
from django.urls import reverse

from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from tests.accounts.test_proof import edit
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db


def queued(key, to, **more):
    send_later(channel="mail", to=to, subject="Ali Karim", body="From Ali Karimi", key=key, **more)


def erase(client, administrator, person):
    client.force_login(administrator)
    submit_form(
        client, reverse("admin:accounts_user_pseudonymise", args=[person.pk]), {"name": person.full_name}
    ).accepted()


def test_what_a_person_wrote_or_was_sent_is_blanked_and_dropped_and_a_namesake_keeps_theirs(client, administrator):
    karim, karimi = build.user("Ali Karim", email="karim@example.org"), build.user("Ali Karimi")
    queued("by account", "firm@example.org", author=karim, reply_to=karim.email)
    queued("by address", "firm@example.org", author=karim.email, reply_to=karim.email)
    queued("to him", karim.email, owner=karim)
    queued("namesake", "firm@example.org", author=karimi)
    queued("longer address", "ali.karim@example.org")

    erase(client, administrator, karim)

    erased = Message.objects.filter(state="dropped", drop_reason="erased")
    assert sorted(erased.values_list("key", flat=True)) == ["by account", "by address", "to him"]
    assert "karim" not in str(list(erased.values())).lower()
    assert deliver_due() == 2


def test_messages_to_an_address_that_was_only_typed_on_the_account_are_not_the_person_s(client, administrator):
    person = build.user(email=None, mobile="09120000001")
    edit(administrator, person, email="typo@example.org")
    queued("a stranger's", "typo@example.org")

    erase(client, administrator, person)

    assert Message.objects.values_list("state", "body").get(key="a stranger's") == ("waiting", "From Ali Karimi")


def test_messages_to_the_earlier_owner_of_an_address_stay(client, administrator):
    earlier = build.user(email="office@example.org")
    queued("hers", earlier.email, owner=earlier)
    edit(administrator, earlier, email="own@example.org")

    erase(client, administrator, build.user(email="office@example.org"))

    assert Message.objects.get(key="hers").body == "From Ali Karimi"
