"""A message is checked just before it is sent, and whoever was told of a subject hears of its change once."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group
from django.core import mail
from django.db.models import Q
from django.utils import timezone, translation

from post import channels, delivery, kinds
from post.audience import announce, audience
from post.delivery import deliver_due
from post.models import Message
from post.outcome import Outcome, can_reach, queue
from post.services import message, put
from tests.support import build

pytestmark = pytest.mark.django_db
NEWS = kinds.Kind("test.news", "News", check=lambda message: Group.objects.filter(pk=message.about_id).exists())


@pytest.fixture(autouse=True)
def registered(monkeypatch):
    kinds.discover()
    monkeypatch.setitem(kinds._kinds, NEWS.name, NEWS)


@pytest.fixture
def group():
    return Group.objects.create(name="Bakers")


def news(group, to="a@example.org", body="invited", **more):
    more = {"key": f"news/{to}", "kind": NEWS, "about": group} | more
    return message(channel="mail", to=to, subject="News", body=body, **more)


def change(group, version, **more):
    def make(person, key):
        if person.was_told or version != "cancelled":
            body = version if person.was_told else f"invited, {version}"
            return news(group, person.address, body, key=key, owner=person.user, facts=person.facts)
        return None

    return announce(group, [NEWS], version=version, make=make, **more)


def delivered():
    mail.outbox.clear()
    deliver_due()
    return sorted((sent.to[0], sent.body) for sent in mail.outbox)


def states():
    return list(Message.objects.order_by("pk").values_list("state", "drop_reason"))


def test_a_kind_is_private_by_default_and_registered_once():
    assert not NEWS.staff_readable
    with pytest.raises(ValueError, match="already registered"):
        kinds.register(NEWS.name, "Again")


def test_a_message_whose_cause_is_gone_is_dropped_and_cannot_be_sent_again(group):
    row = put(news(group, secret_until=timezone.now() + dt.timedelta(hours=1)))
    group.delete()

    assert (delivered(), delivery.try_again(row)) == ([], 0)
    assert Message.objects.values_list("state", "drop_reason", "attempts", "body").get() == (
        "dropped",
        "obsolete",
        0,
        "",
    )


def test_a_check_that_fails_sends_nothing_and_stops_no_other_message(group):
    queue([news("no/number"), news(group, "b@example.org")])

    assert delivered() == [("b@example.org", "invited")]
    assert states() == [("waiting", ""), ("sent", "")]


def test_nothing_goes_to_a_closed_account_or_to_an_address_that_its_owner_gave_up(group):
    closed, moved = build.user(), build.user()
    queue(news(group, user.email, owner=user) for user in (closed, moved))
    closed.is_active, moved.email = False, "new@example.org"
    closed.save()
    moved.save()

    assert delivered() == []
    assert states() == [("dropped", "account_closed"), ("dropped", "address_changed")]


def test_replies_go_to_the_writer_if_that_is_an_email_address(group):
    queue([news(group, reply_to="writer@example.org"), news(group, "b@example.org", reply_to="+989123456789")])
    deliver_due()

    assert [sent.message()["Reply-To"] for sent in mail.outbox] == ["writer@example.org", None]


def test_whoever_was_told_hears_of_each_change_once_and_the_others_are_not_confused(group):
    put(news(group, "told@example.org"))
    deliver_due()
    put(news(group, "waiting@example.org"))

    assert (change(group, "moved"), change(group, "moved")) == (Outcome(queued=2), Outcome(repeated=2))
    assert delivered() == [("told@example.org", "moved"), ("waiting@example.org", "invited, moved")]

    put(news(group, "late@example.org"))
    change(group, "moved again")
    change(group, "cancelled")
    assert delivered() == [("told@example.org", "cancelled"), ("waiting@example.org", "cancelled")]


def test_a_message_that_is_being_sent_counts_as_told_and_stays_dropped_if_it_fails(group, monkeypatch):
    put(news(group))

    def cancel_while_sending(row):
        monkeypatch.setitem(channels.SENDERS, "mail", channels.send_mail)
        change(group, "cancelled")
        raise OSError("mailbox full")

    monkeypatch.setitem(channels.SENDERS, "mail", cancel_while_sending)

    assert delivered() == [("a@example.org", "cancelled")]
    assert states() == [("dropped", "superseded"), ("sent", "")]


def test_a_change_goes_to_todays_address_and_not_to_closed_accounts_or_those_no_longer_entitled(group):
    moved, closed = build.user(), build.user()
    queue(news(group, user.email, owner=user) for user in (moved, closed))
    deliver_due()
    put(news(group, "left@example.org"))
    Message.objects.filter(to="left@example.org").drop(Message.DropReason.OBSOLETE)
    closed.is_active, moved.email = False, "new@example.org"
    closed.save()
    moved.save()

    change(group, "moved")

    assert delivered() == [("new@example.org", "moved")]


def test_messages_from_before_kinds_are_sent_and_their_readers_hear_of_a_change_once(group):
    user = build.user()
    put(news(None, user.email, key="old/1", kind=None))
    assert delivered() == [(user.email, "invited")]
    put(news(group, user.email, owner=user))

    change(group, "cancelled", legacy=Q(key__startswith="old/"))

    assert delivered() == [(user.email, "cancelled")]


def test_a_change_can_be_announced_in_batches_and_per_firm(group):
    queue(news(group, key=f"news/{firm}", facts={"firm": firm}) for firm in range(3))

    assert len(audience(group, [NEWS])) == 1
    assert [change(group, "moved", per="firm", limit=2).queued for _turn in range(3)] == [2, 1, 0]


def test_the_outcome_counts_what_was_really_queued_and_names_who_cannot_be_reached(group):
    put(news(group))

    outcome = queue([news(group), None, news(group, "b@example.org")], unreachable=["Pars", "Sepid"])

    assert outcome == Outcome(queued=1, repeated=1, unreachable=("Pars", "Sepid"))
    with translation.override("en"):
        assert outcome.queued_text == "1 message was queued."
        assert outcome.unreachable_text == "Cannot be reached by email or SMS: Pars and Sepid."
        assert queue([]).queued_text == "No message was sent."


def test_a_mobile_number_is_reachable_only_with_a_gateway(settings):
    settings.SMS_GATEWAY = ""

    addresses = ["a@example.org", "+989123456789", "removed-1@removed.invalid", None]
    assert [can_reach(address) for address in addresses] == [True, False, False, False]
