"""An adopted decision is taken back before its minutes are published, and with it everything that it did."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.db import DatabaseError, transaction
from django.urls import reverse

from actionplans.models import ActionPlan, Baseline, PlanProposal
from actionplans.services import approve_year, propose_funding, propose_plans, record_entry, record_payment, start_year
from council import services
from council.models import ActionItem, Decision, Revocation, Seat, SeatElection
from council.registries import effects
from filing.models import StateChange
from ideas.models import Idea
from ideas.services import propose_ideas
from tests.council.build_council import proposal, ready
from tests.council.editing import board
from tests.ideas import build_ideas
from tests.support import build

pytestmark = pytest.mark.django_db
WHY = "مصوبه نادرست ثبت شد"


@pytest.fixture
def decision():
    """A proposal that can be adopted, in a year that is still planned."""
    build.year(state="planning")
    return ready(3, 3)


def adopt(decision, by):
    services.adopt_decision(decision=decision, by=by)
    return Decision.objects.get(pk=decision.pk)


def revoke(decision, by, why=WHY):
    return services.revoke_decision(decision=decision, by=by, why=why)


def refusal(decision, by, why=WHY):
    with pytest.raises(ValidationError) as caught:
        revoke(decision, by, why)
    assert not Revocation.objects.exists()
    return caught.value


def draft(weight="100", **fields):
    plan = build.plan(weight=Decimal(weight), **fields)
    build.activity(plan)
    return plan


def test_the_decision_stays_as_it_is_and_a_row_of_its_own_takes_it_back(decision, facilitator):
    adopted = adopt(decision, facilitator)
    follow_up = build.action_item(adopted.agenda_item.meeting, decision=adopted)

    revocation = revoke(adopted, facilitator)

    row = Decision.objects.get(pk=decision.pk)
    assert (row.state, row.number, row.is_revoked, row.is_in_force) == ("adopted", "1403/01-01", True, False)
    assert (revocation.reason, revocation.by) == (WHY, facilitator)
    assert list(Decision.objects.adopted()) == []
    lines = StateChange.objects.filter(object_key="1403/01-01").order_by("pk").values_list("old", "new", "why")
    assert list(lines) == [("proposed", "adopted", ""), ("adopted", "taken back", WHY)]
    assert ActionItem.objects.get(pk=follow_up.pk).state == "cancelled"


def test_its_number_is_not_given_again(decision, facilitator):
    revoke(adopt(decision, facilitator), facilitator)

    second = adopt(proposal(decision.agenda_item.meeting), facilitator)

    assert second.number == "1403/01-02"


def test_a_revocation_needs_a_reason_and_happens_once(decision, facilitator):
    adopted = adopt(decision, facilitator)

    assert "reason" in refusal(adopted, facilitator, why=" ").error_dict
    revoke(adopted, facilitator)
    with pytest.raises(ValidationError) as caught:
        revoke(Decision.objects.get(pk=decision.pk), facilitator)
    assert caught.value.code == "decided"


def test_once_the_minutes_are_closed_nothing_is_taken_back(decision, facilitator):
    adopted = adopt(decision, facilitator)
    meeting = adopted.agenda_item.meeting

    services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)
    assert refusal(adopted, facilitator).code == "confirmed"
    services.move_meeting(meeting=meeting, state="published", by=facilitator)
    assert refusal(adopted, facilitator).code == "published"


def test_the_one_that_took_its_place_goes_first_and_then_the_older_is_in_force_again(decision, facilitator):
    older = adopt(decision, facilitator)
    newer = adopt(proposal(decision.agenda_item.meeting, supersedes=older), facilitator)

    assert refusal(older, facilitator).code == "superseded"
    revoke(newer, facilitator)
    third = proposal(decision.agenda_item.meeting, supersedes=older)
    assert adopt(third, facilitator).supersedes == older


def test_no_revocation_is_ever_changed(decision, facilitator):
    revoke(adopt(decision, facilitator), facilitator)

    with pytest.raises(DatabaseError), transaction.atomic():
        Revocation.objects.get().save()


# Plans -----------------------------------------------------------------------
def test_plans_are_drafts_again_and_can_be_approved_anew(decision, facilitator):
    plan = draft()
    propose_plans(decision=decision, plans=[plan], by=facilitator)

    revoke(adopt(decision, facilitator), facilitator)

    plan.refresh_from_db()
    assert (plan.state, plan.approved_by, plan.baselines.count()) == ("draft", None, 0)
    assert Baseline.ever.get().version == 1
    again = proposal(decision.agenda_item.meeting)
    propose_plans(decision=again, plans=[plan], by=facilitator)
    adopt(again, facilitator)
    assert list(plan.baselines.values_list("version", flat=True)) == [2]
    approve_year(year=plan.year, by=facilitator)


def test_what_was_reported_since_keeps_the_approval(decision, facilitator):
    plan = draft()
    propose_plans(decision=decision, plans=[plan], by=facilitator)
    adopted = adopt(decision, facilitator)
    start_year(year=approve_year(year=plan.year, by=facilitator), by=facilitator)
    record_entry(activity=plan.activities.get(), as_of=dt.date(2024, 9, 21), percent=5, by=facilitator)

    assert refusal(adopted, facilitator).code == "reported"
    plan.refresh_from_db()
    assert plan.approved_by == adopted


def test_a_year_that_was_approved_on_the_decision_comes_first(decision, facilitator):
    plan = draft()
    propose_plans(decision=decision, plans=[plan], by=facilitator)
    adopted = adopt(decision, facilitator)
    approve_year(year=plan.year, by=facilitator)

    messages = refusal(adopted, facilitator).messages

    assert messages[0] == "سال ۱۴۰۳ بر اساس این مصوبه تصویب شده است. ابتدا تصویب سال را ابطال کنید."


def test_a_changed_plan_is_as_its_earlier_baseline_says(decision, facilitator):
    plan = draft()
    activity, indicator = plan.activities.get(), build.indicator(plan)
    propose_plans(decision=decision, plans=[plan], by=facilitator)
    adopt(decision, facilitator)
    changed = proposal(decision.agenda_item.meeting)
    payload = {"activities": [{"number": 1, "finish": "2024-12-20", "title": "نام دیگر"}], "targets": {"1": "7"}}
    propose_plans(decision=changed, plans=[plan], act=PlanProposal.Act.AMEND, payload=payload, by=facilitator)

    revoke(adopt(changed, facilitator), facilitator)

    before = (activity.title, activity.finish, indicator.target)
    activity.refresh_from_db()
    indicator.refresh_from_db()
    assert (activity.title, activity.finish, indicator.target) == before
    assert list(plan.baselines.values_list("version", flat=True)) == [1]
    assert refusal_of_first_while_second_stands(plan, decision, facilitator) == "later"


def refusal_of_first_while_second_stands(plan, first, by):
    second = proposal(first.agenda_item.meeting)
    propose_plans(decision=second, plans=[plan], act=PlanProposal.Act.AMEND, by=by)
    adopt(second, by)
    with pytest.raises(ValidationError) as caught:
        revoke(Decision.objects.get(pk=first.pk), by)
    return caught.value.code


def test_a_stopped_plan_goes_on(decision, facilitator):
    plan = draft()
    propose_plans(decision=decision, plans=[plan], by=facilitator)
    adopt(decision, facilitator)
    start_year(year=approve_year(year=plan.year, by=facilitator), by=facilitator)
    stopping = proposal(decision.agenda_item.meeting)
    propose_plans(decision=stopping, plans=[plan], act=PlanProposal.Act.STOP, by=facilitator)

    revoke(adopt(stopping, facilitator), facilitator)

    plan.refresh_from_db()
    assert (plan.state, plan.stopped_by, plan.stopped_on) == ("running", None, None)


# Money, people, ideas --------------------------------------------------------
def test_money_is_only_pledged_again_unless_it_was_paid(decision, facilitator):
    plan = draft()
    propose_plans(decision=decision, plans=[plan], by=facilitator)
    adopt(decision, facilitator)
    funding, second = build.funding(plan), proposal(decision.agenda_item.meeting)
    propose_funding(funding=funding, decision=second, by=facilitator)
    adopted = adopt(second, facilitator)
    payment = record_payment(funding=funding, amount=10, paid_on=build.APPROVAL_DAY, by=facilitator)
    assert refusal(adopted, facilitator).code == "paid"

    payment.funding.payments.erase_sample()
    revoke(adopted, facilitator)

    funding.refresh_from_db()
    assert (funding.approved, funding.decision) == (None, None)


def test_the_seat_is_gone_and_the_one_that_it_replaced_goes_on(decision, facilitator):
    old = Seat.objects.get(role="chair")
    election = SeatElection(decision=decision, person="رئیس تازه", role="chair", replaces=old)
    services.propose_election(election=election, by=facilitator)

    revoke(adopt(decision, facilitator), facilitator)

    assert list(Seat.objects.filter(role="chair").values_list("person", "valid_to")) == [(old.person, None)]


def test_later_election_is_named(decision, facilitator):
    services.propose_election(election=SeatElection(decision=decision, person="اول", role="actor"), by=facilitator)
    first, second = adopt(decision, facilitator), proposal(decision.agenda_item.meeting)
    seat = Seat.objects.get(person="اول")
    Seat.objects.filter(pk=seat.pk).update(is_voting=False)
    day = seat.valid_from + dt.timedelta(days=9)
    SeatElection.objects.create(decision=second, person="دوم", role="actor", replaces=seat, valid_from=day)
    adopt(second, facilitator)

    assert refusal(first, facilitator).url == reverse("admin:council_decision_revoke", args=[second.pk])


def test_who_acted_on_the_seat_keeps_it(decision, facilitator):
    election = SeatElection(decision=decision, person="عضو تازه", role="actor")
    services.propose_election(election=election, by=facilitator)
    adopted = adopt(decision, facilitator)
    build.attendance(build.meeting(), Seat.objects.get(person="عضو تازه"))

    assert refusal(adopted, facilitator).code == "used"


def test_an_idea_is_before_the_council_again_unless_it_became_a_plan(decision, facilitator):
    idea = build_ideas.idea(Idea.State.SHORTLISTED)
    propose_ideas(decision=decision, ideas=[idea], act="adopt", by=facilitator)
    adopted = adopt(decision, facilitator)
    plan = build.plan()
    Idea.objects.filter(pk=idea.pk).update(state="converted", plan=plan)
    assert refusal(adopted, facilitator).code == "converted"
    Idea.objects.filter(pk=idea.pk).update(state="adopted", plan=None)

    revoke(adopted, facilitator)

    idea.refresh_from_db()
    assert (idea.state, idea.decision, idea.decided_at) == ("shortlisted", None, None)


def test_an_effect_without_a_way_back_refuses_for_its_kinds_only(monkeypatch, decision, facilitator):
    kind = effects.Kind("test", "آزمایش", effects.Q(text="بازگشت‌ناپذیر"))
    monkeypatch.setitem(effects._undos, "test", effects.refusing([kind]))
    other = proposal(decision.agenda_item.meeting, text="بازگشت‌ناپذیر")

    revoke(adopt(decision, facilitator), facilitator)

    with pytest.raises(ValidationError) as caught:
        revoke(adopt(other, facilitator), facilitator)
    assert caught.value.code == "no undo"


# The pages -------------------------------------------------------------------
def test_the_page_says_what_it_undoes_before_it_does_it(client, decision, facilitator):
    plan = draft()
    propose_plans(decision=decision, plans=[plan], by=facilitator)
    client.force_login(facilitator)
    before = client.get(board(decision.agenda_item.meeting), {"adopting": decision.pk}).context["found"]
    assert Decision.objects.get(pk=decision.pk).state == "proposed"
    adopted = adopt(decision, facilitator)
    page = reverse("admin:council_decision_revoke", args=[adopted.pk])

    found = client.get(page).context["found"]

    assert [(one.name, one.old, one.new) for one in before.changes][1:] == [(str(plan), "پیشنهادشده", "مصوب")]
    assert (str(plan), "مصوب", "پیش‌نویس") in [(one.name, one.old, one.new) for one in found.changes]
    assert (ActionPlan.objects.get().state, Revocation.objects.count()) == ("approved", 0)
    client.post(page, {"why": WHY})
    assert (ActionPlan.objects.get().state, Revocation.objects.count()) == ("draft", 1)


def test_everybody_reads_that_it_was_taken_back_and_why(client, decision, facilitator):
    adopted = adopt(decision, facilitator)
    revoke(adopted, facilitator)
    meeting = adopted.agenda_item.meeting
    for state in ("confirmed", "published"):
        services.move_meeting(meeting=meeting, state=state, by=facilitator)

    own = client.get(reverse("council:decision_detail", args=[adopted.slug])).content.decode()
    minutes = client.get(reverse("council:meeting_detail", args=[meeting.key])).content.decode()
    register = client.get(reverse("council:decision_list")).context["page"].object_list

    assert WHY in own
    assert WHY in minutes
    assert list(register) == []
