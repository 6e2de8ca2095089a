"""A number is taken by an existing plan, or by one that held it as more than a draft."""

import pytest

from actionplans import services
from actionplans.domain.plan_numbers import next_number
from actionplans.models import ActionPlan
from actionplans.services.drafts import Draft, write_drafts
from actionplans.services.dropping import drop_draft
from tests.actionplans import editing
from tests.spreadsheets.importers import Wizard
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
FILE = [["شماره", "عنوان برنامه"], [1, "Fair"], [2, "Courses"], [3, "Exports"]]


@pytest.fixture
def year():
    build.cluster(years=5)
    return build.year(1404, state="planning")


def add(year, by, number=None):
    return write_drafts(year=year, drafts=[Draft(ActionPlan(title="Test", number=number))], by=by)[0]


@pytest.fixture(params=[False, True])
def was_proposed(request, year, staff):
    """Plan 1 is deleted."""
    plan = add(year, staff)
    if request.param:
        services.propose_plans(decision=build.decision(), plans=[plan], by=staff)
    drop_draft(plan=plan, by=staff)
    return request.param


def test_import(staff_client, year, was_proposed):
    wizard = Wizard(staff_client, "plans", FILE)
    assert ("has already been used" in wizard.page.text) == was_proposed
    wizard.accept()
    assert list(year.plans.values_list("number", flat=True)) == ([2, 3, 4] if was_proposed else [1, 2, 3])


def test_next_number(year, was_proposed):
    assert next_number(year) == (2 if was_proposed else 1)


def test_typed_number(staff_client, staff, year, was_proposed):
    add(year, staff, 5)
    page = editing.submit(staff_client, staff_client.get(f"/en{editing.ADD}?year={year.pk}"), title="Fair", number="1")
    assert ("already used" in page.text, year.plans.filter(number=1).exists()) == (was_proposed, not was_proposed)


def test_stored_draft_takes_any_number_that_no_plan_has(staff_client, staff, year, was_proposed):
    plan, _other = add(year, staff, 5), add(year, staff, 6)
    assert "already used" in editing.edit(staff_client, plan, number="6").text
    editing.edit(staff_client, plan, number="1")
    assert year.plans.get(number=1) == plan
    assert add(year, staff, 5).number == 5
