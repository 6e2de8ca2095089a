"""Who receives a firm's messages."""

import datetime as dt

import pytest
from django.utils import timezone

from members.domain.recipients import Topic, audience_of, is_recipient, recipients_of, represents
from members.models import Firm
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db


def addresses(firm, topic=Topic.MARKET, **options):
    return [recipient.address for recipient in recipients_of(firm, topic, **options)]


def person(firm, name, **fields):
    return build_firms.representative(firm, build.user(email=f"{name}@example.org"), **fields).user


def test_everybody_is_told_unless_the_firm_chose_otherwise_and_whoever_acted_is_told_anyway():
    firm = build_firms.firm()
    person(firm, "a")
    muted = person(firm, "b", muted_topics=["market"])
    former = person(firm, "c", left_at=timezone.now())

    assert addresses(firm, Topic.EVENTS) == ["a@example.org", "b@example.org"]
    assert addresses(firm) == ["a@example.org"]
    assert addresses(firm, acted=[muted, former.pk, None]) == ["a@example.org", "b@example.org"]
    assert [represents(user, firm) for user in (muted, former, None)] == [True, False, False]
    assert [is_recipient(user.email, firm.pk) for user in (muted, former)] == [True, False]


def test_everybody_is_told_when_the_chosen_person_has_left():
    firm = build_firms.firm()
    person(firm, "a", left_at=timezone.now())
    person(firm, "b", muted_topics=["market"])

    assert addresses(firm) == ["b@example.org"]


def test_the_contact_person_stands_in_but_never_at_the_address_of_somebody_who_left():
    imported = build_firms.firm(contact_email="office@example.org")
    deserted = build_firms.firm(contact_email="gone@example.org")
    person(deserted, "gone", left_at=timezone.now())
    sample = build_firms.firm(contact_email="invented@example.org", is_sample=True)

    assert [addresses(firm) for firm in (imported, deserted, sample)] == [["office@example.org"], [], []]


def test_an_audience_names_the_firms_that_cannot_be_reached_or_are_no_members(settings, django_assert_num_queries):
    settings.SMS_GATEWAY = ""
    member, by_sms = build_firms.firm(), build_firms.firm(contact_phone="09123456789")
    suspended, left = (build_firms.firm(state=state) for state in (Firm.State.SUSPENDED, Firm.State.LEFT))
    people = [person(firm, f"p{place}") for place, firm in enumerate((member, suspended, left))]

    with django_assert_num_queries(1):
        audience = audience_of([member, by_sms, suspended, left], Topic.EVENTS)

    assert [(firm, recipient.user) for firm, recipient in audience] == [(member, people[0])]
    assert (audience.unreachable, audience.excluded) == ([by_sms], [suspended, left])
    assert addresses(left, members_only=False) == addresses(left, Topic.MEMBERSHIP) == ["p2@example.org"]
    assert not represents(people[1], suspended, members_only=True)
    assert not is_recipient("p1@example.org", suspended, members_only=True)


def test_nobody_represents_a_firm_before_joining_it():
    firm = build_firms.firm()
    person(firm, "a")
    early = person(firm, "b", joined_at=timezone.now() + dt.timedelta(days=1))

    assert (addresses(firm), represents(early, firm)) == (["a@example.org"], False)
