"""Weights that follow from a change need no typing, and count as one change."""

from unittest.mock import Mock

import pytest
import time_machine

from actionplans.models import ActionPlan, PlanProposal
from actionplans.services import redrafting
from council.services import settle_decision
from tests.actionplans.approved_plan import adopt, hold, pending, running_plan
from tests.actionplans.editing import amend, confirm, edit, elements, groups, new_row, submit, text_of
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]


@pytest.fixture(scope="module")
def approved(shared):
    """Four plans, which weigh 50, 20, 20 and 10."""
    with time_machine.travel("2024-05-15T10:00+03:30"):
        return running_plan(build.user(), others=("20", "20", "10"))


def weights():
    return list(ActionPlan.objects.order_by("number").values_list("weight", flat=True))


def box(number):
    return f"weight_{ActionPlan.objects.get(number=number).pk}"


def is_open(review):
    return "open" in elements(review, "#other-weights")[0].find("details").attrib


def test_one_line_names_every_plan(editor, plan):
    review = edit(editor, plan, weight="40")

    assert "plans 2, 3 from 20% to 24%; plan 4 from 10% to 12%." in text_of(review, "#other-weights")
    assert "Send 1 change to the council" in review.text


def test_folded_boxes_have_todays_weights(editor, plan):
    review = edit(editor, plan, weight="40")

    assert form_with(review, "seen")[f"review-{box(4)}"] == ["10"]
    assert not is_open(review)


def test_untouched_boxes_follow(editor, plan, staff):
    amend(editor, plan, weight="40")
    adopt(staff)

    assert weights() == [40, 24, 24, 12]


def test_rounded_weights_total_100(editor, plan, staff):
    amend(editor, plan, weight="33.33")
    adopt(staff)

    assert sum(weights()) == 100


def test_touched_boxes_apply(editor, plan, staff):
    confirm(editor, edit(editor, plan, weight="40"), **{box(4): "20"})
    adopt(staff)

    assert weights() == [40, 20, 20, 20]


@pytest.mark.parametrize("typed", ["15", "", "many"])
def test_touched_boxes_must_total_100(editor, plan, typed):
    refused = confirm(editor, edit(editor, plan, weight="40"), **{box(4): typed})

    assert is_open(refused)
    assert "in proportion" not in refused.text
    assert not PlanProposal.objects.filter(act="amend").exists()


def test_retyped_digits_are_untouched(editor, plan):
    response = confirm(editor, edit(editor, plan, weight="40"), **{box(4): "۱۰٫۰۰"})

    assert response.status_code == 302


def test_going_back_recalculates(editor, plan, staff):
    back = submit(editor, edit(editor, plan, weight="40"), step="edit")
    confirm(editor, submit(editor, back, weight="60"))
    adopt(staff)

    assert weights() == [60, 16, 16, 8]


def test_undoing_withdraws_every_weight(editor, plan):
    amend(editor, plan, weight="99.97")
    amend(editor, plan, weight="50")

    assert not PlanProposal.objects.filter(act="amend").exists()


def test_outdated_line_is_shown_again(editor, plan):
    review = edit(editor, plan, weight="40")
    amend(editor, ActionPlan.objects.get(number=4), activities__0__finish="2025-01-14")

    again = confirm(editor, review)

    assert "The list of changes has been updated." in again.text
    assert "plans 2, 3 from 20% to 25%." in text_of(again, "#other-weights")


def test_no_room_opens_the_boxes(editor, plan):
    amend(editor, ActionPlan.objects.get(number=4), activities__0__finish="2025-01-14")

    refused = confirm(editor, edit(editor, plan, weight="95"))

    assert is_open(refused)
    assert "would total 145" in text_of(refused, "#errors")


def test_followers_deferred_change_is_asked(editor, plan, staff):
    amend(editor, ActionPlan.objects.get(number=4), activities__0__finish="2025-01-14")
    settle_decision(decision=hold(pending()), state="deferred", by=staff)

    review = edit(editor, plan, weight="40")

    assert "Discard the change to 4." in text_of(review, ".deferred")
    assert "has a deferred change" in text_of(confirm(editor, review), "#errors")


def test_activities_weights_are_one_change(editor, plan):
    review = edit(editor, plan, **new_row(2, weight=""))

    assert groups(review)["council"][-1] == ("Weight Activities 1, 2", "60%, 40%", "40%, 26.67%")
    assert "Send 2 changes to the council" in review.text


def test_papers_keep_every_line(editor, plan):
    amend(editor, plan, weight="40", activities__0__weight="30", activities__1__weight="70")

    text = pending().text_en

    for change in ("60% to 30%", "40% to 70%", "50% to 40%", "24%", "12%"):
        assert change in text


def test_motion_is_not_redrafted_for_each_plan(editor, plan, monkeypatch):
    amend(editor, plan, weight="45")
    draft_motion = Mock(wraps=redrafting.draft_motion)
    monkeypatch.setattr(redrafting, "draft_motion", draft_motion)

    amend(editor, plan, weight="40")

    assert draft_motion.call_count == 6  # before and after its own change, the old weights and the new ones
