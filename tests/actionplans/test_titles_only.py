"""Correcting and copying plans that were entered from paper minutes with only a title."""

import pytest

from actionplans.models import ActionPlan, Activity
from actionplans.services.drafts import Draft, write_drafts
from actionplans.services.opening import take_along
from actionplans.services.paper import submit_correction
from filing.corrections import correct
from filing.models import ValueCorrection
from tests.actionplans import editing
from tests.support import build
from tests.support.paper import approve_on_paper

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
CORRECTIONS = 'href="/en/admin/actionplans/actionplan/paper/1403/"'
WRONG, RIGHT, OTHER = "Trainig course", "Training course", "Trainig course, part two"


@pytest.fixture(scope="module")
def paper_year(shared):
    year, owner = build.year(state="planning"), build.user(is_superuser=True)
    activities = [Activity(title=WRONG, weight=None), Activity(title=OTHER, weight=30)]
    write_drafts(year=year, drafts=[Draft(ActionPlan(title=WRONG, weight=100), activities=activities)], by=owner)
    approve_on_paper(year, owner)


@pytest.fixture
def plan(paper_year):
    return ActionPlan.objects.get()


def column(plan, name):
    return list(plan.activities.order_by("number").values_list(name, flat=True))


def test_activity_follows_corrected_title(plan, staff):
    correct(row=plan, values={"title": RIGHT, "title_en": "Course"}, reason="Typo", by=staff)
    assert column(plan, "title") == [RIGHT, OTHER]
    assert column(plan, "title_en") == ["", ""]
    assert ValueCorrection.objects.get(model="actionplans.activity").reason == "Typo"


def test_activity_follows_paper_correction(plan, staff):
    submit_correction(year=plan.year, kind="amend", plan=plan, payload={"title": "Fair"}, reason="Misread", by=staff)
    assert column(plan, "title") == ["Fair", OTHER]
    assert ValueCorrection.objects.get(model="actionplans.activity").reason == "Misread"


def test_both_titles_in_one_edit(plan, client, staff):
    client.force_login(staff)
    editing.amend(client, plan, title=RIGHT, activities__0__title=RIGHT)
    assert column(plan, "title") == [RIGHT, OTHER]
    assert ValueCorrection.objects.count() == 2


def test_copy_keeps_blanks(plan, staff):
    for number in (1404, 1408):  # the second is a leap year
        year = build.year(number, state="planning")
        [plan] = take_along(year=year, chosen={plan: list(plan.activities.order_by("number"))}, by=staff)
        assert column(plan, "is_weight_blank") == [True, False]
        assert column(plan, "weight") == [70, 30]
        assert column(plan, "finish") == [year.end, year.end]


def test_pages_lead_to_paper_corrections(plan, client, staff, supervisor):
    build.entry(plan.activities.first())
    decision = f"/en/admin/council/decision/{plan.approved_by_id}"
    pages = [editing.url(plan), f"{decision}/change/", f"{decision}/revoke/"]
    client.force_login(staff)
    assert [page for page in pages if CORRECTIONS in client.get(page).text] == pages
    client.force_login(supervisor)
    assert [page for page in pages if CORRECTIONS in client.get(page).text] == []
