"""Motions and decisions of releases that did not store their drafts."""

from importlib import import_module

import pytest
from django.apps import apps

from actionplans import services
from actionplans.domain.amendments import amendment_texts
from actionplans.domain.amendments.drafted_motion import items_digest
from actionplans.services.dropping import drop_draft
from council.models import Decision
from council.registries.subjects import has_outdated_text
from council.services import add_proposal, send_ballot
from council.services.ballots import withdraw_ballot
from filing import data_checks
from tests.actionplans import build_plans
from tests.actionplans.approved_plan import MEETING_DAY, adopt, pending
from tests.actionplans.editing import amend, edit
from tests.support import build
from tests.support.motions import (
    PROPOSED,
    assert_refused,
    carry_over,
    joining,
    named_draft,
    propose,
    settle,
    stop,
    withdraw,
)

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]
MIGRATION = import_module("actionplans.migrations.0031_texts_of_open_motions")
OLD_WORDING = "Plan 1 of 1403 is amended: target 30."


def upgrade():
    Decision.objects.exclude(state="adopted").update(drafted=None)
    MIGRATION.store_open_texts(apps, None)


@pytest.mark.engines
def test_migration_has_the_same_digest(editor, line, draft):
    build.funding(draft)
    propose(editor, draft, query=joining())

    assert MIGRATION.items_digest(pending()) == items_digest(pending())


def test_todays_wording_follows_a_revision(editor, plan, line, staff):
    upgrade()

    amend(editor, plan, budget__0__pledged="555")

    assert "555" in adopt(staff).text_en


def test_old_wording_needs_an_edit_once_revised(editor, plan, line, staff):
    PROPOSED.update(text_en=OLD_WORDING)
    upgrade()
    assert not has_outdated_text(pending())

    amend(editor, plan, indicators__0__target="45")

    assert_refused(staff)
    PROPOSED.update(text_en=OLD_WORDING.replace("30", "45"))
    assert adopt(staff).number


def test_changed_motion_passes_with_todays_draft(editor, plan, line, draft, staff):
    amend(editor, plan, budget__0__pledged="555")
    propose(editor, draft, query=joining())

    upgrade()

    assert adopt(staff).number


def test_changed_motion_needs_the_whole_draft(editor, plan, line, draft, staff):
    amend(editor, plan, budget__0__pledged="555")
    without_approval = pending().text_en
    propose(editor, draft, query=joining())
    PROPOSED.update(text_en=without_approval)

    upgrade()

    assert_refused(staff)


def test_text_that_missed_a_joining_plan_is_refused(editor, line, draft, staff):
    without_approval = pending().text_en
    propose(editor, draft, query=joining())
    PROPOSED.update(text_en=without_approval)

    upgrade()

    assert_refused(staff)


def test_own_text_for_a_plan_with_weights_passes(editor, draft, staff):
    propose(editor, draft)
    PROPOSED.update(text_en="The council approves the new plan.")

    upgrade()

    assert adopt(staff).number


@pytest.mark.parametrize("is_carried_over", [False, True])
def test_text_that_missed_a_revision_is_refused(editor, plan, line, staff, is_carried_over):
    amend(editor, plan, indicators__0__target="45")
    PROPOSED.update(text_en=OLD_WORDING)
    if is_carried_over:
        carry_over(settle(staff), staff)

    upgrade()

    assert_refused(staff)


def test_text_with_a_withdrawn_line_is_refused(line, staff):
    deferred = settle(staff)
    services.withdraw_funding(funding=line, by=staff)
    carry_over(deferred, staff)

    upgrade()

    assert_refused(staff)


def test_emptied_motion_cannot_describe_another_plan(editor, plan, other, staff):
    stop(editor, plan)
    services.withdraw_proposal(proposal=plan.proposals.get(act="stop"), by=staff)
    upgrade()

    amend(editor, other, query=joining(), objective="Exports")

    assert_refused(staff)


def test_adopted_unlinked_and_balloted_are_skipped(editor, plan, meeting, staff):
    build.mail_rule()
    stop(editor, plan, agenda="mail")
    send_ballot(decision=pending(), last_day=MEETING_DAY, by=staff)
    add_proposal(meeting=meeting, title="تغییرات", text="تغییرات تصویب شد.")

    upgrade()

    assert [decision.drafted for decision in Decision.objects.all()] == [None, None, None]


def test_withdrawn_ballot_is_stored(editor, plan, staff):
    build.mail_rule()
    stop(editor, plan, agenda="mail")
    decision = pending()
    send_ballot(decision=decision, last_day=MEETING_DAY, by=staff)
    withdraw_ballot(decision=decision, why="Too early", by=staff)

    upgrade()

    decision.refresh_from_db()
    assert set(decision.drafted["phrases"]) == {decision.text, decision.text_en}


def listed_for_review():
    return len(data_checks.open_findings("plans.outdated_decisions"))


@pytest.mark.parametrize("fate", ["renamed", "deleted"])
def test_decision_naming_a_withdrawn_draft_is_listed(editor, draft, staff, fate):
    propose(editor, draft, named_draft(draft.year, "Fair"))
    deferred = settle(staff)
    withdraw(editor, draft)
    carry_over(deferred, staff)
    build_plans.adopt(pending())

    if fate == "renamed":
        edit(editor, draft, title="Courses")
    else:
        drop_draft(plan=draft, by=staff)

    assert listed_for_review() == 1


@pytest.mark.parametrize("is_short", [False, True])
def test_amendment_worded_as_a_stop_is_listed(editor, plan, staff, is_short):
    stop(editor, plan)
    text = amendment_texts.proposal_texts(plan, "stop")["text"] if is_short else pending().text
    services.withdraw_proposal(proposal=plan.proposals.get(act="stop"), by=staff)
    amend(editor, plan, query=joining(), lead="")
    PROPOSED.update(text=text)

    build_plans.adopt(pending())

    assert listed_for_review() == 1


def test_withdrawn_duplicate_is_not_listed(editor, draft):
    propose(editor, draft, named_draft(draft.year, draft.title))
    withdraw(editor, draft)

    build_plans.adopt(pending())

    assert listed_for_review() == 0
