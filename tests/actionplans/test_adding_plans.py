"""Adding a plan beside others: where Save leads, which weights are shown, and what Propose asks."""

import re

import pytest
from django.contrib.auth.models import Permission

from actionplans.models import ActionPlan
from council.models import Meeting
from persian.jalali import today
from tests.support import build
from tests.support.forms import submit_form
from tests.support.paper import approve_on_paper, drafts, weights

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
PLANS = "/en/admin/actionplans/actionplan/"
ADD, YEAR, PROPOSE = f"{PLANS}add/?planning", f"{PLANS}year/1403/", f"{PLANS}propose/1403/?all=1"


@pytest.fixture
def year():
    return build.year(state="planning")


@pytest.fixture
def full_year(year, staff):
    drafts(year, 60, 40)
    approve_on_paper(year, staff)
    return year


def adopted(page):
    return re.findall(r"If adopted: ([\d.]+) ?%", page.text)


def test_save_opens_the_editor(year, staff_client):
    page = submit_form(staff_client, ADD, {"title": "Fair"}, button="Save", twice=True)
    assert page.url == f"{PLANS}{ActionPlan.objects.get().pk}/edit/?planning"


@pytest.mark.parametrize("values", [{}, {"title": "Spring fair"}])
def test_editor_returns_to_the_year(year, staff_client, values):
    editor = submit_form(staff_client, ADD, {"title": "Fair"}, button="Save")
    assert submit_form(staff_client, editor.url, values, button="Save").url == YEAR


def test_add_another_stays(year, staff_client):
    page = submit_form(staff_client, ADD, {"title": "Fair"}, button="Save and add another")
    assert page.url.startswith(f"{PLANS}add/")


def test_no_editor_without_permission(year, client):
    user = build.user(is_staff=True)
    user.user_permissions.set(Permission.objects.filter(codename__in=["add_actionplan", "view_actionplan"]))
    client.force_login(user)
    assert submit_form(client, ADD, {"title": "Fair"}, button="Save").url == YEAR


def test_full_year_has_no_total(full_year, staff_client):
    drafts(full_year, 10)
    page = submit_form(staff_client, YEAR, button="Save")
    assert "Total for all plans" not in page.text
    assert "Scale to 100" not in page.text
    assert adopted(page) == ["10"]


def test_partly_approved_year_has_a_total(year, staff_client):
    first, _second = drafts(year, 60, 50)
    build.activity(first)
    build.approve(first)
    page = submit_form(staff_client, YEAR, button="Scale to 100")
    assert "Total for all plans: 100.00" in page.text


def test_shown_weights_are_adopted(year, staff, staff_client):
    drafts(year, 40, 30, 20, 10, None)
    page = submit_form(staff_client, YEAR, button="Save")
    assert adopted(page) == ["32", "24", "16", "8", "20"]
    assert weights(year.plans) == [40, 30, 20, 10, 20]
    approve_on_paper(year, staff)
    assert weights(year.plans) == [32, 24, 16, 8, 20]


def test_refused_weights_show_no_outcome(year, staff_client):
    first, second = drafts(year, 60, 40)
    page = submit_form(staff_client, YEAR, {f"p{first.pk}-weight": "70", f"p{second.pk}-weight": "x"})
    assert adopted(page) == []


def test_propose_lists_adopted_weights(year, staff_client):
    drafts(year, 60, 30, 10, None)
    page = submit_form(staff_client, YEAR, button="Propose to the council")
    assert re.findall(r"\(weight ([\d.]+)", page.text) == ["45", "22.5", "7.5", "25"]


def test_propose_folds_the_other_weights(full_year, staff_client):
    drafts(full_year, 10)
    page = submit_form(staff_client, YEAR, button="Propose to the council")
    assert page.tree.xpath("//main//details[not(@open)]//input/@value") == ["54", "36"]


def test_wrong_weights_are_unfolded(full_year, staff_client):
    drafts(full_year, 10)
    page = submit_form(staff_client, PROPOSE, {f"weight_{full_year.plans.get(number=1).pk}": "70"})
    assert page.tree.xpath("//details[@open]//input/@value") == ["70", "36"]


def test_rebalanced_weights_are_unfolded(full_year, staff_client):
    drafts(full_year, 10)
    meeting = build.meeting(state=Meeting.State.DRAFT)
    page = submit_form(staff_client, PROPOSE, {"meeting": meeting.pk}, button="Rebalance")
    assert page.tree.xpath("//details[@open]//input/@value") == ["54.00", "36.00"]


@pytest.mark.parametrize("day", ["soon", "1404/05/01"])
def test_chosen_meeting_ignores_the_date(year, staff_client, day):
    drafts(year, None)
    meeting = build.meeting(held_on=min(today(), year.end), state=Meeting.State.DRAFT)
    submit_form(staff_client, PROPOSE, {"meeting": meeting.pk, "held_on": day})
    assert year.plans.get().proposals.get().decision.agenda_item.meeting == meeting


def test_new_meeting_needs_a_date(year, staff_client):
    drafts(year, None)
    build.meeting(state=Meeting.State.DRAFT)
    page = submit_form(staff_client, PROPOSE, {"meeting": ""})
    assert "enter a date for a new meeting" in page.text
