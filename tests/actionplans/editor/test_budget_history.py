"""A plan's history shows a budget line's whole amount before and after."""

import datetime as dt

import pytest

from actionplans.domain.budget.budget_lines import line_changes
from council.services import revoke_decision
from tests.actionplans.approved_plan import adopt, pending
from tests.actionplans.build_money import approved_funding
from tests.actionplans.editing import amend, history, url

pytestmark = pytest.mark.django_db


@pytest.fixture
def new_events(editor, plan, meeting, clock):
    approved_funding(1200, plan=plan, decision=plan.approved_by)
    known = history(editor, plan)
    clock.shift(dt.timedelta(hours=1))
    amend(editor, plan, budget__0__pledged="1500")
    return lambda: [
        (event[0], *(cell.split()[0] for cell in row if cell))
        for event in reversed(history(editor, plan))
        if event not in known
        for row in event[2]
    ]


def test_increase_and_its_revocation(new_events, staff):
    decision = adopt(staff)
    assert new_events() == [
        ("1 change proposed to the council", "Amount", "1,200", "1,500"),
        ("Budget approved by the council", "Amount", "1,200", "1,500"),
    ]
    revoke_decision(decision=decision, by=staff, why="Mistake")
    assert [event[1:] for event in new_events()[2:]] == [("Amount", "1,500", "1,200")]


def test_revised_and_withdrawn_increase_was_never_saved(new_events, editor, plan):
    amend(editor, plan, budget__0__pledged="1600")
    editor.post(url(plan, "withdraw"), {"decision": pending().pk})
    assert new_events()[1:] == [("Proposal revised", "Amount", "1,200", "1,600")]


def test_reduction_of_a_raised_line(new_events, editor, plan, staff):
    adopt(staff)
    amend(editor, plan, budget__0__pledged="1000")
    adopt(staff)
    assert [event[1:] for event in new_events()[2:]] == [("Amount", "1,500", "1,000")] * 2


def test_equal_lines_of_one_funder_stay_apart():
    cuts = [{"id": pk, "institution": 1, "before": 500, "after": pk * 100, "lowered_from": 500} for pk in (3, 4)]
    assert [(one.before, one.after) for one in line_changes({"reductions": cuts})] == [(500, 300), (500, 400)]
