"""An amendment after it was sent: reopened, withdrawn, moved, voted on by correspondence, rejected; two editors."""

import datetime as dt

import pytest
from django.test import Client

from actionplans.models import ActionPlan, Funding, PlanProposal
from council.models import Decision, Institution, Meeting
from council.services import answer_ballot, close_ballot, move_to_meeting, send_ballot, settle_decision
from tests.actionplans.approved_plan import FINISH, adopt, hold, pending
from tests.actionplans.editing import amend, confirm, edit, groups, history, submit, text_of, url
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
LATER = {"activities__0__finish": "2025-01-14"}
MOVED_FINISH = {"activities": [{"number": 1, "finish": "2025-01-14"}, {"number": 2}]}


def payload():
    return pending().plan_proposals.get().payload


def funder():
    return {"budget__0__institution": Institution.objects.get(key="chamber").pk, "budget__0__pledged": "5000"}


@pytest.fixture
def colleague(staff, clock):
    client = Client()
    client.force_login(staff)
    return client


def test_every_tab_links_to_the_proposal_and_edit_reopens_it(editor, plan, meeting):
    amend(editor, plan, **LATER, **funder())
    first = pending()
    for tab in ("actionplan_change", "plan_activities", "plan_indicators", "plan_budget", "actionplan_history"):
        assert f"#dec-{first.pk}" in editor.get(url(plan, tab)).text

    review = edit(editor, plan, indicators__0__target="18", budget__0__pledged="6000")
    confirm(editor, review)

    assert [row[0].split()[0] for row in groups(review)["council"]] == ["Finish", "Target", "New"]
    assert (pending(), meeting.agenda.count()) == (first, 1)
    assert payload().items() >= (MOVED_FINISH | {"targets": {"1": "18"}}).items()
    assert list(Funding.objects.values_list("pledged", "decision")) == [(6000, first.pk)]


def test_a_detail_is_saved_without_touching_the_proposal(editor, plan, meeting):
    amend(editor, plan, **LATER)

    review = edit(editor, plan, contact="Arash")
    confirm(editor, review)

    assert (list(groups(review)), payload()) == (["at-once"], MOVED_FINISH)


def test_a_pending_text_stays_with_the_council_even_if_it_comes_close_to_the_approved_one(editor, plan, meeting):
    amend(editor, plan, title_en="Something else")

    assert list(groups(edit(editor, plan, title_en="Cooperation with universities"))) == ["council"]


def test_undoing_every_change_withdraws_the_proposal_with_its_agenda_item(editor, plan, meeting):
    amend(editor, plan, activities__0__weight="100", activities__1__DELETE="on", **funder())

    amend(editor, plan, activities__0__weight="60", activities__1__DELETE=None, budget__0__DELETE="on")

    assert (plan.proposals.filter(act="amend").count(), meeting.agenda.count(), Funding.objects.count()) == (0, 0, 0)
    assert "Proposal withdrawn" in [title for title, _about, _rows in history(editor, plan)]


@pytest.mark.parametrize(("text", "state"), [(None, "withdrawn"), ("Reworded by the secretary", "proposed")])
def test_an_item_that_members_were_invited_to_stays_on_record(editor, plan, meeting, text, state):
    amend(editor, plan, **LATER, **funder())
    decision = pending()
    Meeting.objects.filter(pk=meeting.pk).update(state="called")
    Decision.objects.filter(pk=decision.pk).update(text=text or decision.text)

    editor.post(url(plan, "withdraw"), form_with(editor.get(url(plan)), "decision"))

    decision.refresh_from_db()
    assert (decision.state, decision.plan_proposals.count(), Funding.objects.get().decision) == (state, 0, None)


def test_a_deferred_proposal_moves_with_its_reason_and_is_reopened_there(editor, plan, meeting, staff):
    amend(editor, plan, **LATER)
    deferred = settle_decision(decision=hold(pending()), state="deferred", by=staff, why="No time")
    later = build.meeting(held_on=dt.date(2024, 12, 15), state="draft")
    move_to_meeting(item=deferred.agenda_item, meeting=later, by=staff)

    review = edit(editor, plan, indicators__0__target="18")
    confirm(editor, review)

    assert form_with(review, "seen")["review-council_reason"] == ["The term ends later"]
    assert (pending().agenda_item.meeting, payload()) == (later, MOVED_FINISH | {"targets": {"1": "18"}})
    assert [title for title, _about, _rows in history(editor, plan)][:4] == [
        "Proposal revised",
        "Proposal moved to another meeting",
        "Deferred by the council",
        "1 change proposed to the council",
    ]


def test_a_rejected_amendment_can_be_proposed_again(editor, plan, meeting, staff):
    amend(editor, plan, **LATER, **funder())
    rejected = settle_decision(decision=hold(pending()), state="rejected", by=staff, why="Too late")
    again = f"?again={rejected.plan_proposals.get().pk}"
    assert again in editor.get(url(plan)).text
    assert form_with(editor.get(url(plan, "edit")), "seen")["activities-0-finish"] == [str(FINISH)]

    confirm(editor, edit(editor, plan, again))

    assert (payload()["activities"], Funding.objects.get().decision) == (MOVED_FINISH["activities"], pending())


def test_a_vote_by_correspondence_locks_the_plan_and_then_amends_it(editor, plan, staff):
    build.mail_rule()
    confirm(editor, edit(editor, plan, **LATER), agenda="mail")
    review = edit(editor, plan, contact="Arash")
    ballot = send_ballot(decision=pending(), last_day=dt.date(2024, 11, 20), by=staff)

    refused = confirm(editor, review)
    assert ("voting on this" in text_of(refused, "#errors"), "Arash" in refused.text) == (True, True)
    assert editor.get(url(plan, "edit")).url == url(plan)
    assert url(plan, "edit") not in editor.get(url(plan)).text

    for paper in ballot.papers.all():
        answer_ballot(paper=paper, choice="for", by=staff)
    close_ballot(decision=ballot.decision, by=staff)
    assert plan.activities.get(number=1).finish == dt.date(2025, 1, 14)


def test_two_editors_of_different_values_end_up_with_one_proposal_that_both_saw(editor, colleague, plan, meeting):
    review = edit(editor, plan, **LATER)
    amend(colleague, plan, indicators__0__target="18", contact="Narges")

    shown_again = confirm(editor, review)
    assert (len(groups(shown_again)["council"]), payload()) == (2, {"targets": {"1": "18"}})
    confirm(editor, shown_again)

    assert (payload(), ActionPlan.objects.get(pk=plan.pk).contact) == (
        MOVED_FINISH | {"targets": {"1": "18"}},
        "Narges",
    )


def test_the_second_editor_of_one_value_sees_both(editor, colleague, plan, meeting):
    page = editor.get(url(plan, "edit"))
    amend(colleague, plan, activities__0__finish="2025-02-01")

    conflict = submit(editor, page, **LATER)
    confirm(editor, submit(editor, conflict))

    assert all(day in text_of(conflict, "#conflict") for day in ("1 February 2025", "14 January 2025"))
    assert payload() == MOVED_FINISH


def test_a_form_opened_before_the_adoption_proposes_only_what_was_typed(editor, plan, meeting, staff):
    amend(editor, plan, **LATER)
    page = editor.get(url(plan, "edit"))
    adopt(staff)

    confirm(editor, submit(editor, page, indicators__0__target="18"))

    assert payload() == {"targets": {"1": "18"}}


def test_a_pledge_that_was_approved_meanwhile_is_not_changed(editor, plan, meeting, staff):
    amend(editor, plan, **funder())
    page = editor.get(url(plan, "edit"))
    adopt(staff)

    refused = submit(editor, page, budget__0__DELETE="on", contact="Arash")
    reworded = submit(editor, page, budget__0__subject="Laboratory")
    lowered = submit(editor, page, budget__0__pledged="4000")

    assert text_of(refused, "#conflict")
    assert "in the meantime" in text_of(reworded, "#errors")
    assert "5,000 4,000" in text_of(lowered, "#council")
    assert Funding.objects.get().approved == 5000


def test_confirming_twice_proposes_once(editor, plan, meeting):
    review = edit(editor, plan, **LATER)
    editor.cookies.pop("csrftoken")  # so that the second post is not answered from the first

    answers = [confirm(editor, review).status_code for _time in range(2)]

    assert (answers, PlanProposal.objects.filter(act="amend").count(), meeting.agenda.count()) == ([302, 302], 1, 1)
