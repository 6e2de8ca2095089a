"""A plan's public timeline has each decision that changed its budget."""

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from council.services import revoke_decision
from tests.actionplans.approved_plan import MEETING_DAY, adopt
from tests.actionplans.build_money import approved_funding
from tests.actionplans.editing import amend

pytestmark = pytest.mark.django_db


@pytest.fixture
def timeline(plan, meeting):
    for rials in (1200, 300):
        approved_funding(rials, plan=plan, decision=plan.approved_by, subject=f"Line {rials}")

    def read(**query):
        page = Client().get(reverse("reports:plan_history", args=[plan.year.year, plan.number]), query)
        return html.fromstring(page.text).get_element_by_id("story").text_content()

    return read


def test_first_budget_is_no_event(timeline):
    assert "budget" not in timeline()


@pytest.mark.parametrize(
    ("amounts", "words"),
    [
        ({"budget__0__pledged": "1000"}, "from 1,500 rials to 1,300 rials"),
        ({"budget__0__pledged": "2000"}, "from 1,500 rials to 2,300 rials"),
        ({"budget__0__pledged": "0", "budget__1__pledged": "0"}, "from 1,500 rials to 0 rials"),
        ({"budget__0__pledged": "1000", "budget__1__pledged": "500"}, "The total is still 1,500 rials"),
    ],
)
def test_change_gives_both_totals(timeline, editor, plan, staff, clock, amounts, words):
    amend(editor, plan, **amounts)
    clock.move_to(f"{MEETING_DAY}T18:00+03:30")
    assert words not in timeline()
    decision = adopt(staff)
    assert words in timeline()
    assert words not in timeline(as_of=plan.approved_by.adopted_on)
    revoke_decision(decision=decision, by=staff, why="Mistake")
    assert words not in timeline()
