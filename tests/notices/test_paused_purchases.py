"""A joint purchase is on hold while the firm that proposed it is not an active member."""

import pytest

from members.models import Firm, Network
from notices import services
from notices.models import Notice
from post.delivery import deliver_due
from post.tasks import clock
from tests.market import build_joint
from tests.notices import build_notices
from tests.notices.test_changes import day, member

pytestmark = pytest.mark.django_db


@pytest.fixture
def sent(mailoutbox):
    """Runs the jobs and returns the (mailbox, subject) of each email that left since the last call."""

    def run():
        mailoutbox.clear()
        follow_memberships()
        services.write_letters()
        deliver_due()
        return sorted((mail.to[0].partition("@")[0], mail.subject) for mail in mailoutbox)

    return run


@pytest.fixture
def call():
    """Proposed by firm a. Firm b takes part, and c has not answered."""
    a, b, c = (member(name) for name in "abc")
    build_joint.network(a, b, c)
    facts = {"from_firm": a, "to_network": Network.objects.get(), "unit": "boxes", "last_day": day(3)}
    made = build_notices.notice(a.person, title="Paper", **facts)
    services.answer_notice(notice=made, firm=b, is_coming=True, people=0, amount=30, by=b.person)
    return made


def follow_memberships():
    clock.jobs()["joint purchases of firms that left"]()


def set_state(call, state):
    Firm.objects.filter(pk=call.from_firm_id).update(state=state)


@pytest.mark.parametrize("state", ["suspended", "left"])
def test_whoever_was_told_hears_once_that_it_is_on_hold_and_that_it_goes_ahead(call, sent, mailoutbox, state):
    sent()

    set_state(call, state)
    assert sent() == [("b", "On hold: Paper"), ("c", "On hold: Paper")]
    assert all("no longer an active member" in mail.body and "How much" not in mail.body for mail in mailoutbox)
    assert sent() == []

    set_state(call, "active")
    assert sent() == [("b", "Going ahead again: Paper"), ("c", "Going ahead again: Paper")]
    assert all("How much does your firm need" in mail.body for mail in mailoutbox)
    assert (sent(), call.replies.get().amount) == ([], 30)


def test_after_the_last_day_only_participants_hear_of_it_and_nobody_is_asked_to_answer(call, sent, mailoutbox):
    Notice.objects.update(last_day=day(-1))

    set_state(call, "suspended")
    assert sent() == [("b", "On hold: Paper")]
    set_state(call, "active")

    assert sent() == [("b", "Going ahead again: Paper")]
    assert "How much" not in mailoutbox[0].body


def test_the_message_is_not_sent_if_the_firm_is_back_before_it_leaves(call, sent, mailoutbox):
    sent()
    set_state(call, "suspended")
    follow_memberships()
    mailoutbox.clear()

    set_state(call, "active")
    deliver_due()

    assert mailoutbox == []


def test_nobody_is_written_to_about_a_purchase_that_was_abandoned_long_ago(call, sent):
    sent()
    Notice.objects.update(last_day=day(-100))

    set_state(call, "left")

    assert sent() == []
