"""Staff undo their steps on an idea, and the only clerk can handle her own."""

import pytest
from django.core.exceptions import ValidationError

from filing.models import StateChange
from ideas import services
from ideas.models import QUESTIONS
from ideas.services.deciding import decide_ideas, undo_ideas
from ideas.services.undoing import undo_step
from post.kinds import still_applies
from post.models import Message
from tests.ideas import build_ideas
from tests.members.staff_pages import url
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def undo(client, idea):
    address = url("admin:ideas_idea_undo", idea.pk)
    assert address in client.get(url("admin:ideas_idea_change", idea.pk)).text
    submit_form(client, address, {"why": "Wrong idea"}).accepted()
    idea.refresh_from_db()


def due_subjects():
    return [message.subject for message in Message.objects.all() if still_applies(message)]


def test_reopen(desk, facilitator, case):
    for state in ("submitted", "scored"):
        with case(state=state):
            idea = build_ideas.idea(state, title="Solar", language="en")
            services.reject_idea(idea=idea, by=facilitator, reason="No")
            undo(desk, idea)
            assert (idea.state, idea.reason, idea.decided_at) == (state, "", None)
            assert list(StateChange.objects.values_list("new", "why")) == [(state, "Wrong idea"), ("rejected", "")]
            assert due_subjects() == ["Your idea is being considered again: Solar"]


def test_reopen_after_council_declined(desk, facilitator):
    idea, decision = build_ideas.idea("shortlisted"), build.adopted_decision()
    idea.proposals.create(decision=decision, act="reject", reason="No")
    decide_ideas(decision, facilitator)
    undo(desk, idea)
    undo_ideas(decision, facilitator, "Revoked later")
    idea.refresh_from_db()
    assert (idea.state, idea.decision, idea.agenda_item) == ("scored", None, None)
    assert decision.idea_proposals.get().idea == idea


def test_withdraw_question(desk, facilitator):
    idea = services.ask_submitter(idea=build_ideas.idea(title="Solar", language="en"), by=facilitator, question="How?")
    undo(desk, idea)
    assert (idea.state, idea.question) == ("submitted", "")
    assert due_subjects() == ["You no longer need to answer our question: Solar"]


def test_return_to_screening_keeps_scores(desk, facilitator):
    idea = build_ideas.idea("screened", title="Solar")
    for grades in ((1, 2, 3, 4), (2, 2, 2, 2), None):
        build_ideas.score(idea, build.user(language="en"), grades)
    undo(desk, idea)
    assert due_subjects() == ["You no longer need to score the idea “Solar”"]
    assert services.pass_screening(idea=idea, by=facilitator).state == "scored"


def test_unlink_from_draft(desk):
    idea = build_ideas.idea("converted")
    undo(desk, idea)
    assert (idea.state, idea.plan) == ("adopted", None)


def test_refusals(facilitator, staff):
    plan = build.activity().plan
    build.approve(plan)
    refusals = {
        "no longer a draft": ("converted", build_ideas.idea("converted", plan=plan)),
        "no such step": ("rejected", build_ideas.idea("screened")),
        "your own idea": ("rejected", build_ideas.idea("rejected", user=facilitator)),
    }
    for text, (state, idea) in refusals.items():
        with pytest.raises(ValidationError, match=text):
            undo_step(idea=idea, state=state, by=facilitator, why="Wrong idea")


def test_only_clerk_handles_but_never_scores(desk, facilitator, supervisor, council_member):
    idea = build_ideas.idea(user=facilitator)
    submit_form(desk, url("admin:ideas_idea_change", idea.pk), button="Send for scoring").accepted()
    services.assign_scorers(idea=idea, scorers=[supervisor, council_member], by=facilitator)
    with pytest.raises(ValidationError, match="your own idea"):
        services.give_score(idea=idea, by=facilitator, grades=dict.fromkeys(QUESTIONS, 5))
