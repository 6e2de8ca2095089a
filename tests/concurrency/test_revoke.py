"""A decision that is taken back while somebody closes its minutes: whoever comes second knows what the first one did.

The second begins when the first has done its work and not committed yet. SQLite has one writer at a time.
"""

import time

import pytest
from django.core.exceptions import ValidationError

from council import services
from council.models import Decision, Meeting, Minutes, Revocation
from council.services import revoking
from tests.concurrency.gate import Gate
from tests.concurrency.test_publish_editions import is_somebody_waiting
from tests.council.build_council import ready

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def decision(groups):
    return services.adopt_decision(decision=ready(3, 3), by=None)


def outcome(work):
    try:
        work()
    except ValidationError as refusal:
        return refusal.code
    return ""


def race(first, second, gate):
    """What each came to; ``first`` stops at the gate inside its transaction."""
    one = gate.begin(lambda: outcome(first))
    gate.hold(1)
    other = gate.begin(lambda: outcome(second))
    while not (other.done() or is_somebody_waiting()):
        time.sleep(0.02)
    gate.open()
    return one.result(), other.result()


def confirm(decision):
    meeting = decision.agenda_item.meeting
    return lambda: services.move_meeting(meeting=meeting, state="confirmed", by=None)


def revoke(decision):
    return lambda: services.revoke_decision(decision=decision, by=None, why="اشتباه")


def test_minutes_that_are_confirmed_meanwhile_tell_of_the_revocation(decision, monkeypatch):
    with Gate() as gate:
        monkeypatch.setattr(revoking.effects, "undo_all", gate.after(revoking.effects.undo_all))
        assert race(revoke(decision), confirm(decision), gate) == ("", "")

    (item,) = Minutes.objects.get().document["agenda"]
    assert item["decisions"][0]["revoked"]["reason"] == "اشتباه"


def test_who_revokes_while_the_minutes_are_confirmed_is_told_so(decision, monkeypatch):
    with Gate() as gate:
        monkeypatch.setattr(services.meetings, "take_step", gate.after(services.meetings.take_step))
        assert race(confirm(decision), revoke(decision), gate) == ("", "confirmed")

    assert not Revocation.objects.exists()


@pytest.mark.postgresql
def test_without_the_held_meeting_minutes_hold_a_decision_that_was_taken_back(decision, monkeypatch):
    """The negative control: the minutes say nothing of the revocation."""
    monkeypatch.setattr(revoking, "lock", lambda row: (Meeting.objects.get(), Decision.objects.get(pk=row.pk)))
    monkeypatch.setattr(revoking, "raise_version", lambda meeting: None)
    with Gate() as gate:
        monkeypatch.setattr(services.meetings, "take_step", gate.after(services.meetings.take_step))
        assert race(confirm(decision), revoke(decision), gate) == ("", "")

    (item,) = Minutes.objects.get().document["agenda"]
    assert "revoked" not in item["decisions"][0]
    assert Revocation.objects.exists()
