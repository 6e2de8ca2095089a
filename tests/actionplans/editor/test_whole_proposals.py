"""A proposal carries its budget and its weights, loses nothing unasked, and reads the same everywhere."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import translation

from actionplans import services
from actionplans.models import PlanProposal
from council.models import Decision, Institution, Meeting
from council.registries import subjects
from council.services import move_to_meeting, send_ballot, settle_decision
from filing import data_checks
from tests.actionplans import build_plans
from tests.actionplans.approved_plan import MEETING_DAY, adopt, hold, pending
from tests.actionplans.editing import amend, confirm, edit, elements, groups, rows_in, url
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
HAS_DEFERRED = "has a deferred change"


def year_url(name):
    return reverse(f"admin:actionplans_{name}", args=[1403])


def send(client, page, field="plans", **values):
    return client.post(page.wsgi_request.get_full_path(), form_with(page, field) | values)


def weights(plan):
    return list(plan.year.plans.approved().values_list("weight", flat=True))


def findings(name):
    return [finding.problem for finding in data_checks.open_findings(f"plans.{name}")]


def withdraw(editor, plan):
    return editor.post(url(plan, "withdraw"), {"decision": pending().pk}, follow=True)


@pytest.fixture
def added(plan, meeting):
    draft = build_plans.draft(plan.year, "5", number=9)
    build.funding(draft, pledged=700)
    return draft


@pytest.fixture
def deferred(editor, plan, meeting, staff):
    amend(editor, plan, indicators__0__target="18")
    return settle_decision(decision=hold(pending()), state="deferred", by=staff).plan_proposals.get()


@pytest.fixture
def later(plan, meeting):
    return build.meeting(held_on=MEETING_DAY + dt.timedelta(days=7), state=Meeting.State.DRAFT)


def test_a_plan_joins_a_running_year_with_its_budget_and_new_weights_in_one_decision(editor, added, staff):
    send(editor, editor.get(year_url("propose"), {"all": 1}))
    funder = {"budget__1__institution": Institution.objects.get(key="chamber").pk, "budget__1__kind": "cash"}
    edit(editor, added, budget__1__pledged="300", **funder)

    decision = adopt(staff)

    assert decision.text_en == f"The action plan “{added.title}” is approved for 2024/25."
    assert weights(added) == [Decimal("47.5"), Decimal("47.5"), 5]
    assert list(added.fundings.values_list("approved", flat=True)) == [700, 300]


def test_new_plan_precedes_one_table(editor, plan, added, staff):
    board = editor.get(send(editor, editor.get(year_url("propose"), {"all": 1})).url)
    proposed = subjects.display(subjects.snapshot(pending()))
    decision = adopt(staff)

    for items in (proposed, subjects.display(decision.snapshot["approved"])):
        assert [item.action for item in items] == ["Approve action plan", "Approve pledge", "Change the plan weights"]
    for page in (board, editor.get(reverse("council:decision_detail", args=[decision.slug]))):
        [table] = elements(page, ".diff")
        assert rows_in(table)[0] == (plan.title_en, "50%", "47.5%")
        assert len(rows_in(table)) == 2
    assert added.title in elements(board, ".proposed-title")[0].text_content()


def test_drafted_text_follows_its_plans(editor, added):
    other = build_plans.draft(added.year, "5", number=10)
    send(editor, editor.get(year_url("propose"), {"all": 1}))
    Decision.objects.filter(pk=pending().pk).update(text="Edited")

    edit(editor, added, title_en="Exports")
    withdraw(editor, other)

    assert pending().text_en == "The action plan “Exports” is approved for 2024/25."
    assert pending().agenda_item.title_en == "New action plan: “Exports”"
    assert pending().text == "Edited"


def test_weights_are_proposed_only_once_they_were_seen_and_total_100(editor, plan, added):
    box = f"weight_{plan.pk}"

    suggested = send(editor, editor.get(year_url("propose")), "held_on", plans=added.pk)
    refused = send(editor, suggested, **{box: "50"})
    again = send(editor, refused, rebalance="1")

    assert "would total 102.5" in refused.text
    assert [Decimal(form_with(page, box)[box][0]) for page in (suggested, refused, again)] == [47.5, 50, 47.5]
    assert not added.proposals.exists()


def test_scaling_reports_no_success_when_approved_plans_fill_the_year(editor, added):
    sheet = year_url("year")

    page = editor.post(sheet, form_with(editor.get(sheet), f"p{added.pk}-weight") | {"act": "spread"}, follow=True)

    assert [message.level_tag for message in page.context["messages"]] == ["info", "warning"]
    assert "still total 105" in page.text


def test_a_withdrawn_plan_takes_its_budget_along_and_the_weights_left_are_pointed_out(editor, added):
    build_plans.draft(added.year, "5", number=10)
    send(editor, editor.get(year_url("propose"), {"all": 1}))
    assert findings("unbalanced_proposals") == []

    page = withdraw(editor, added)

    assert added.fundings.get().decision is None
    assert "add up to 95" in page.text
    assert len(findings("unbalanced_proposals")) == 1


def test_unproposed_money_is_a_task_that_leads_to_its_proposal(editor, plan, meeting, staff):
    build.funding(plan, pledged=700)
    task = f"{year_url('propose')}?budget=1"
    assert task in editor.get(reverse("admin:index")).text

    send(editor, editor.get(task), "fundings")

    assert task not in editor.get(reverse("admin:index")).text
    assert adopt(staff).fundings.get().approved == 700


def test_every_form_asks_before_it_discards_a_deferred_change(editor, plan, deferred, later, added, case):
    other, box = plan.year.plans.approved().exclude(pk=plan.pk).get(), f"discard_{deferred.pk}"
    shifted = {f"weight-{plan.pk}": "40", f"weight-{other.pk}": "60"}
    shifted["decision"] = build.decision(build.agenda_item(later)).pk
    forms = {
        "amend": lambda **more: confirm(editor, edit(editor, plan, lead=""), **more),
        "reweight": lambda **more: confirm(
            editor, edit(editor, other, weight="60"), **{f"weight_{plan.pk}": 40} | more
        ),
        "stop": lambda **more: send(editor, editor.get(url(plan, "stop")), "agenda", **more),
        "weights": lambda **more: send(editor, editor.get(year_url("weights")), "decision", **shifted | more),
        "add": lambda **more: send(editor, editor.get(year_url("propose"), {"all": 1}), **more),
    }
    stored = PlanProposal.objects.filter(pk=deferred.pk)
    for name, submit in forms.items():
        with case(form=name), translation.override("en"):
            asked = submit().text
            assert (HAS_DEFERRED in asked, box in asked, stored.exists()) == (True, True, True)
            assert (submit(**{box: "on"}).status_code, stored.exists()) == (302, False)
            assert findings("dropped_changes") == []


def test_a_deferred_change_outlasts_a_reweighting_and_is_adopted_later(plan, deferred, later, staff):
    other = build.decision(build.agenda_item(later))
    with pytest.raises(ValidationError, match=HAS_DEFERRED):
        services.propose_weights(decision=other, weights={plan: 40}, by=staff)
    other.delete()

    move_to_meeting(item=deferred.decision.agenda_item, meeting=later, by=staff)
    adopt(staff)

    assert plan.indicators.get().target == 18


def test_a_carried_over_proposal_without_its_amendment_is_listed_and_not_adopted(editor, plan, deferred, later, staff):
    PlanProposal.objects.get(pk=deferred.pk).delete()
    amend(editor, plan, lead="")
    adopt(staff)
    move_to_meeting(item=deferred.decision.agenda_item, meeting=later, by=staff)

    with pytest.raises(ValidationError, match="lost its linked items"):
        adopt(staff)

    assert [len(findings(name)) for name in ("dropped_changes", "empty_proposals")] == [1, 1]
    build_plans.adopt(pending())
    assert "changed nothing" in findings("empty_proposals")[0]


def test_no_ballot_is_sent_without_the_linked_items(editor, plan, staff):
    build.mail_rule()
    confirm(editor, edit(editor, plan, lead=""), agenda="mail")
    services.withdraw_proposal(proposal=pending().plan_proposals.get(), by=staff)

    with pytest.raises(ValidationError, match="lost its linked items"):
        send_ballot(decision=pending(), last_day=MEETING_DAY, by=staff)


def test_withdrawing_both_plans_of_a_reweighting_leaves_no_proposal(editor, plan, meeting):
    other = plan.year.plans.exclude(pk=plan.pk).get()
    confirm(editor, edit(editor, plan, weight="60"), **{f"weight_{other.pk}": "40"})

    for one in (plan, other):
        withdraw(editor, one)

    assert not Decision.objects.undecided().exists()


def test_review_messages_and_the_decision_share_one_description(editor, plan, meeting, staff):
    chamber = Institution.objects.get(key="chamber")
    build.funding(plan, approved=1_000_000, institution=chamber, decision=plan.approved_by)
    review = edit(editor, plan, activities__0__finish="2024-12-30", budget__0__pledged="1,500,000")
    confirm(editor, review)
    shown = subjects.display(subjects.snapshot(pending()))
    email = render_to_string("council/email/subject.txt", {"linked": subjects.present(subjects.snapshot(pending()))})

    decision = adopt(staff)

    rows = [
        ("Finish date Activity 1: Internships", "20 December 2024", "30 December 2024 10 days later"),
        ("Amount (rials) Budget: Chamber", "1,000,000", "1,500,000 500,000 more"),
    ]
    page = editor.get(reverse("council:decision_detail", args=[decision.slug]))
    assert rows_in(elements(page, ".diff")[0]) == rows
    assert [(*row[:2], row[2].replace(" ·", "")) for row in groups(review)["council"]] == rows
    assert "Budget: Chamber · Amount (rials): from 1,000,000 to 1,500,000 (500,000 more)" in email
    assert [item.changes for item in subjects.display(decision.snapshot["approved"])] == [shown[0].changes]


def test_a_revised_amendment_differs_from_what_was_sent_but_an_older_format_does_not(editor, plan, meeting):
    amend(editor, plan, indicators__0__target="18")
    sent = subjects.snapshot(pending())
    older = [{name: value for name, value in item.items() if name != "changes"} for item in sent]
    amend(editor, plan, indicators__0__target="17")
    now = subjects.snapshot(pending())

    assert [(change.old, change.new) for change in subjects.changes(sent, now)] == [("18", "17")]
    assert subjects.fingerprint(sent) != subjects.fingerprint(now)
    assert subjects.changes(older, sent) == []
