"""The overview stays true beside other money, for the holder of two seats, and after a confidential invitation."""

import datetime as dt

import pytest
import time_machine

from actionplans import services as plan_services
from actionplans.models import Funding
from council import services
from council.models import AgendaItem, Decision, Invitation, MailRule, Seat
from persian.jalali import today
from post.models import Message
from tests.actionplans import build_ballots
from tests.council import voting_by_mail
from tests.council.build_overview import (
    BILLION,
    above_rows,
    call,
    english_url,
    invitation,
    next_year,
    propose,
    propose_all,
    take_all_off,
)
from tests.support import build

pytestmark = pytest.mark.django_db
FORMER_WORDING = "Approve them."


@pytest.fixture
def scene():
    return next_year()


def disclose_in_part(scene):
    """The secretary takes out what was sensitive, and only then lifts the confidentiality."""
    propose_all(scene, confidential_until=today())
    plan_services.withdraw_proposal(proposal=scene.plans[2].proposals.get(), by=None)
    Funding.objects.filter(pk=scene.lines[0].pk).update(pledged=5 * BILLION)
    Decision.objects.filter(pk=scene.decision.pk).update(text_en="Approve two.", confidential_until=None)


@pytest.mark.parametrize("is_amendment", [False, True])
def test_other_money_is_not_denied(scene, is_amendment):
    decision = propose(scene.item, scene.plans, [build.funding(scene.last_plan, institution=scene.towns)])
    if is_amendment:
        decision.plan_proposals.create(plan=scene.last_plan, act="stop")
    call(scene)
    assert above_rows(invitation(scene, scene.zahra))[0] == (
        "3 action plans for 2025/26 No budget is proposed for these plans. Your institution leads plans 1 and 3."
    )


def test_funder_of_other_plan_is_not_excused(scene):
    propose(scene.item, scene.plans, [scene.lines[0], build.funding(scene.last_plan, institution=scene.college)])
    call(scene)
    plans, other = above_rows(invitation(scene, scene.ali))
    assert plans.endswith("Your institution leads plan 2.")
    assert "no money" not in other


@time_machine.travel(voting_by_mail.NOON)
def test_ballot_counts_both_seats(client, desk, scene):
    MailRule.objects.create(valid_from=dt.date(2022, 3, 21))
    Seat.objects.filter(pk=scene.ali.pk).update(email="ali@example.org")
    build.seat(scene.sara.person, "support", institution=scene.college, email=scene.sara.email)
    decision = build_ballots.by_mail()
    plan_services.propose_plans(decision=decision, plans=scene.plans, by=None)
    desk.post(voting_by_mail.page(decision), {"last_day": "1403/03/19"})
    page = client.get("/en" + voting_by_mail.link(scene.sara.email))
    assert above_rows(page)[0].endswith("Your institution leads plan 2.")


@pytest.mark.parametrize("is_recorded", [True, False])
def test_link_hides_confidential_version(scene, is_recorded):
    disclose_in_part(scene)
    if not is_recorded:  # an invitation of an earlier release
        for row in Invitation.objects.filter(proposals__isnull=False):
            row.proposals[str(scene.decision.pk)].pop("was_shown", None)
            row.save()
    page = invitation(scene, scene.sara)
    assert above_rows(page) == ["2 action plans for 2025/26 9 billion rials 8 in cash and 1 in kind"]
    assert FORMER_WORDING not in page.text


def test_link_hides_removed_confidential_plans(scene):
    take_all_off(propose_all(scene, confidential_until=today()))
    Decision.objects.filter(pk=scene.decision.pk).update(confidential_until=None)
    page = invitation(scene, scene.sara)
    assert "Approve them." in page.text
    assert "10 billion" not in page.text


def test_email_hides_confidential_version(scene):
    disclose_in_part(scene)
    services.call_again(meeting=scene.meeting, by=None)
    body = Message.objects.filter(to=scene.sara.email).latest("pk").body
    assert "بازار مشترک" in body
    assert "نمایشگاه" not in body


def test_link_hides_confidential_drafts(scene):
    AgendaItem.objects.filter(pk=scene.item.pk).update(draft_year=scene.year)
    decision = propose(scene.item, confidential_until=today())
    call(scene)
    Funding.objects.filter(pk=scene.lines[0].pk).update(pledged=5 * BILLION)
    Decision.objects.filter(pk=decision.pk).update(confidential_until=None)
    assert above_rows(invitation(scene, scene.sara)) == [
        "3 action plans for 2025/26 9 billion rials 8 in cash and 1 in kind"
    ]


def test_member_reads_confidential_version(client, scene, council_member):
    Seat.objects.filter(pk=scene.sara.pk).update(user=council_member)
    disclose_in_part(scene)
    client.force_login(council_member)
    assert f"The invitation said: {FORMER_WORDING}" in client.get(english_url("council:desk")).text
