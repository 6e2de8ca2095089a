"""A new or stopped plan leaves its motion with the weights that made room for it, and can be proposed again."""

import pytest

from actionplans import services
from actionplans.services.dropping import drop_draft
from council.models import Decision
from tests.actionplans import build_plans
from tests.actionplans.approved_plan import adopt, pending
from tests.support import build
from tests.support.motions import (
    add_words,
    joining,
    motions,
    named_draft,
    propose,
    settle,
    stop,
    withdraw,
)

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]


def test_withdrawn_plan_is_proposed_again(editor, draft, meeting, staff):
    build.funding(draft)
    propose(editor, draft)
    withdraw(editor, draft)
    assert not meeting.agenda.exists()

    propose(editor, draft)

    assert adopt(staff).text_en == f"The action plan “{draft.title}” is approved for 2024/25."


def test_withdrawn_stop_is_proposed_again(editor, plan, other, meeting, staff):
    weights = {f"weight-{plan.pk}": "30", f"weight-{other.pk}": "70"}
    stop(editor, plan, **weights)
    withdraw(editor, plan)
    assert not meeting.agenda.exists()

    stop(editor, plan, **weights)

    assert adopt(staff).stopped_plans.get() == plan


def test_deleted_draft_takes_its_motion(editor, draft, meeting, staff):
    propose(editor, draft)

    drop_draft(plan=draft, by=staff)

    assert not meeting.agenda.exists()


def test_deleted_draft_leaves_no_deferred_weights(editor, draft, staff):
    propose(editor, draft)
    deferred = settle(staff)

    drop_draft(plan=draft, by=staff)

    assert not deferred.plan_proposals.exists()
    assert Decision.objects.get(pk=deferred.pk).text == deferred.text


def test_rejected_motion_keeps_its_weights(editor, draft, staff):
    propose(editor, draft)
    rejected = settle(staff, "rejected")

    withdraw(editor, draft)

    assert rejected.plan_proposals.count() == 2


def test_weights_stay_for_another_plan(editor, draft):
    propose(editor, draft, build_plans.draft(draft.year, "10", number=10))

    withdraw(editor, draft)

    assert sorted(*motions()) == [(1, "amend"), (2, "amend"), (10, "approve")]


def test_one_weight_is_withdrawn_alone(editor, plan, draft):
    propose(editor, draft)

    withdraw(editor, plan)

    assert sorted(*motions()) == [(2, "amend"), (9, "approve")]


def test_edited_motion_waits_for_another_plan(editor, draft, staff):
    build.funding(draft)
    propose(editor, draft)
    add_words()
    text = pending().text_en
    withdraw(editor, draft)
    assert motions() == [[]]
    assert pending().text_en == text

    propose(editor, named_draft(draft.year, "Fair"), query=joining())

    assert adopt(staff).text_en == "The action plan “Fair” is approved for 2024/25. The office follows up."


def test_service_withdraws_one_item(editor, draft, staff):
    propose(editor, draft)
    services.withdraw_proposal(proposal=draft.proposals.get(), by=staff)
    assert sorted(*motions()) == [(1, "amend"), (2, "amend")]

    propose(editor, draft, query=joining())

    assert adopt(staff).text_en == f"The action plan “{draft.title}” is approved for 2024/25."
