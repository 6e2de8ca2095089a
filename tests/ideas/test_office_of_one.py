"""A lone clerk enters an idea from paper and takes it to the council without scores."""

import pytest
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError

from accounts.domain import roles
from accounts.models import User
from council.models import Meeting
from council.services import adopt_decision, settle_decision
from council.services.revoking import revoke_decision
from ideas import services
from ideas.admin.forms import ShortlistForm
from ideas.hooks.queues import without_scorers
from ideas.models import QUESTIONS, Idea
from ideas.services.conflicts import conflict_of
from ideas.services.erasing import erase_submitter
from ideas.services.undoing import undo_step
from members.services.deletion import delete_firm
from persian.jalali import today, year_of
from post.kinds import still_applies
from post.models import Message
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.support import build, paper
from tests.support.ending import proposal_today
from tests.support.forms import submit_form
from tests.support.journeys import Clerk, Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "groups")]
ADD = "/en/admin/ideas/idea/add/"
TYPED = dict.fromkeys(["title", "problem", "solution", "expected_effect"], "Solar") | {
    "name": "Visitor",
    "contact": "۰۹۱۶ ۱۲۳ ۴۵۶۷",
}


@pytest.fixture
def clerk():
    build.cluster(years=10)
    return User.objects.create_superuser("clerk@example.org", full_name="Clerk")


@pytest.fixture
def idea(clerk):
    return services.pass_screening(idea=build_ideas.idea(language="en"), by=clerk)


@pytest.fixture
def motion(clerk):
    build.year(year_of(today()))
    return proposal_today()


def scorer():
    user = build.user()
    user.groups.add(Group.objects.get(name=roles.FACILITATOR))
    return user


def shortlist(idea, motion, by, act=""):
    services.shortlist_idea(idea=idea, agenda_item=motion.agenda_item, by=by)
    if act:
        services.propose_ideas(decision=motion, ideas=[idea], act=act, reason="No", by=by)


def state():
    return Idea.objects.get(scored_at=None).state


def tracking(idea):
    return Person().open("/en/ideas/track/", {"code": idea.code}).text


def test_from_paper_to_a_draft_plan(clerk, motion, no_messages):
    desk = Clerk(clerk)
    desk.follow("Ideas", "Add idea")
    desk.press("Save", TYPED)
    idea = Idea.objects.get()
    assert f"{idea.code} is the tracking code" in desk.text
    assert (idea.user, idea.contact, idea.is_named, conflict_of(idea, clerk)) == (None, "+989161234567", False, "")

    desk.press("Pass screening")
    assert idea.code not in desk.page.source
    assert "the council appraises it without scores" in tracking(idea)
    desk.press("Add to agenda", {"agenda_item": motion.agenda_item_id})
    assert "Before the vote, link the idea" in desk.text
    services.propose_ideas(decision=motion, ideas=[idea], act="adopt", by=clerk)
    adopt_decision(decision=motion, by=clerk)
    desk.follow("Ideas", "Solar")
    desk.press("Create draft plan", {"year": motion.agenda_item.meeting.year_id})

    assert state() == "converted"
    assert "Scored" not in tracking(idea)
    assert "Visitor" not in Person().open(f"/en/ideas/{idea.pk}/").text


def test_paper_form_checks_the_contact_and_takes_a_closed_call(desk):
    call = build_ideas.call(closes_in=-1)
    User.objects.filter(pk=build.user(email="closed@example.org").pk).update(is_active=False)
    for contact in ("0916", "closed@example.org"):
        refused = submit_form(desk, ADD, TYPED | {"contact": contact})
        assert (bool(refused.errors), Idea.objects.count()) == (True, 0)
    submit_form(desk, ADD, TYPED | {"call": call.pk}).accepted()
    assert Idea.objects.get().call == call


def test_only_screeners_enter_ideas(client, supervisor):
    client.force_login(supervisor)
    assert client.post(ADD, TYPED).status_code == 403


def test_unscreened_idea_stays_off_the_agenda(clerk, motion):
    idea = build_ideas.idea()
    with pytest.raises(ValidationError, match="cannot be changed"):
        shortlist(idea, motion, clerk)
    with pytest.raises(ValidationError, match="not on an agenda"):
        services.leave_shortlist(idea=idea, by=clerk)


def test_two_scorers_must_score_until_one_is_barred_and_a_single_score_stays_hidden(clerk, idea, motion):
    first, second = scorer(), scorer()
    assert "Add to agenda" not in Person(clerk).admin("ideas_idea_change", idea.pk).text
    with pytest.raises(ValidationError, match="Request scores first"):
        shortlist(idea, motion, clerk)

    services.assign_scorers(idea=idea, scorers=[first, second], by=clerk)
    services.give_score(idea=idea, by=first, grades=dict.fromkeys(QUESTIONS, 2), comment="Too costly")
    services.declare_conflict(idea=idea, by=second, conflict="A relative")
    shortlist(idea, motion, clerk, "adopt")
    adopt_decision(decision=motion, by=clerk)

    assert (state(), idea.scores.visible_to(clerk).count()) == ("adopted", 0)
    assert "Too costly" not in Person(clerk).admin("ideas_idea_change", idea.pk).text


def test_later_scorers_matter_only_once_the_idea_leaves_the_agenda(clerk, idea, motion):
    shortlist(idea, motion, clerk)
    people = [scorer(), scorer()]
    with pytest.raises(ValidationError, match="not open for scoring"):
        services.assign_scorers(idea=idea, scorers=people, by=clerk)
    shortlist(idea, proposal_today(), clerk)

    services.leave_shortlist(idea=idea, by=clerk)
    assert state() == "screened"
    with pytest.raises(ValidationError, match="Request scores first"):
        shortlist(idea, motion, clerk)


def test_stale_screening_button_leaves_the_idea_on_the_agenda(clerk, idea, motion):
    shortlist(idea, motion, clerk)
    with pytest.raises(ValidationError):
        services.pass_screening(idea=idea, by=clerk)
    assert state() == "shortlisted"


def test_tracking_drops_the_date_of_a_cancelled_meeting(clerk, idea, motion):
    shortlist(idea, motion, clerk)
    assert "On the agenda" in tracking(idea)
    Meeting.objects.update(state="cancelled")
    assert "On the agenda" not in tracking(idea)


def test_revocation_returns_the_idea_unscored(clerk, idea, motion):
    shortlist(idea, motion, clerk, "adopt")
    revoke_decision(decision=adopt_decision(decision=motion, by=clerk), by=clerk, why="A mistake")
    assert state() == "shortlisted"
    services.leave_shortlist(idea=idea, by=clerk)
    assert state() == "screened"
    assert still_applies(Message.objects.get(subject__startswith="The decision on your idea was revoked"))


def test_reopening_after_the_council_declined(clerk, idea, motion):
    shortlist(idea, motion, clerk, "reject")
    adopt_decision(decision=motion, by=clerk)
    undo_step(idea=idea, state="rejected", by=clerk, why="New facts")
    assert state() == "screened"


def test_reopening_after_the_motion_failed(clerk, idea, motion):
    shortlist(idea, motion, clerk, "adopt")
    settle_decision(decision=motion, state="rejected", by=clerk, why="No")
    for expected in ("shortlisted", "screened"):
        services.reject_idea(idea=idea, by=clerk, reason="No")
        undo_step(idea=idea, state="rejected", by=clerk, why="New facts")
        assert state() == expected
        Idea.objects.update(agenda_item=None)


def test_idea_of_an_erased_submitter_is_adopted_without_a_message(clerk, idea, motion):
    shortlist(idea, motion, clerk, "adopt")
    erase_submitter(idea=idea, by=clerk)
    adopt_decision(decision=motion, by=clerk)
    assert (state(), Message.objects.about(idea).count()) == ("adopted", 0)


@pytest.mark.parametrize("act", ["", "adopt", "reject"])
def test_firm_is_not_deleted_once_its_idea_reached_the_council(clerk, idea, motion, act):
    firm = build_firms.firm()
    Idea.objects.update(firm=firm)
    shortlist(idea, motion, clerk, act)
    if act:
        adopt_decision(decision=motion, by=clerk)
    with pytest.raises(ValidationError, match=idea.title[:10]):
        delete_firm(firm=firm, by=clerk, why="A test")


def test_decision_from_paper_is_no_agenda_item(clerk, idea, motion):
    year = build.year(state="planning")
    paper.drafts(year, 100)
    entered = paper.approve_on_paper(year, clerk)
    ballot = build.decision(build.agenda_item(entered.agenda_item.meeting, kind="decision"))
    assert set(ShortlistForm(idea=idea).fields["agenda_item"].queryset) == {motion.agenda_item, ballot.agenda_item}
    with pytest.raises(ValidationError, match="requires a decision"):
        shortlist(idea, entered, clerk)


def test_idea_whose_scorer_left_is_a_task_with_both_ways_forward(clerk, idea, motion):
    first, second = scorer(), scorer()
    services.assign_scorers(idea=idea, scorers=[first, second], by=clerk)
    services.give_score(idea=idea, by=first, grades=dict.fromkeys(QUESTIONS, 2))
    first.groups.clear()
    assert list(without_scorers()) == []
    second.groups.clear()
    assert list(without_scorers()) == [idea]

    assert "Request scores" not in Person(clerk).admin("ideas_idea_change", idea.pk).text
    scorer()
    assert "Request scores" in Person(clerk).admin("ideas_idea_change", idea.pk).text
    shortlist(idea, motion, clerk)
    assert [score.scorer for score in idea.scores.all()] == [first]
