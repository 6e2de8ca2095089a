"""The planning page: weights, readiness and removing a draft."""

from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from actionplans.models import ActionPlan
from tests.actionplans import build_plans
from tests.support import build
from tests.support.forms import submit_form
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
URL = "/en/admin/actionplans/actionplan/year/1403/"


@pytest.fixture
def plans():
    year = build_plans.planning_year()
    return [build_plans.draft(year, "30"), build_plans.draft(year, "30")]


def field(plan):
    return f"p{plan.pk}-weight"


def weights():
    return list(ActionPlan.objects.order_by("number").values_list("weight", flat=True))


def test_propose_saves_first(desk, plans):
    page = submit_form(desk, URL, {field(plans[0]): "۷۰"}, button="Propose to the council")
    assert weights() == [70, 30]
    assert "/propose/1403/" in page.url


def test_bad_weight_saves_nothing(desk, plans):
    page = submit_form(desk, URL, {field(plans[0]): "70", field(plans[1]): "abc"}, button="Save")
    assert page.status == 422
    assert page.tree.xpath("//td//input[@inputmode]/@value") == ["70", "abc"]
    assert weights() == [30, 30]


def test_scaling_includes_activities(desk, plans):
    build.activity(plans[0], Decimal(100))
    submit_form(desk, URL, {field(plans[0]): "90"}, button="Scale to 100")
    assert weights() == [75, 25]
    assert [row.weight for row in plans[0].activities.all()] == [50, 50]


def test_concurrent_edits_merge_or_show_both_values(desk, plans):
    data = form_with(desk.get(URL), field(plans[0]))
    ActionPlan.objects.filter(pk=plans[0].pk).update(weight=70, row_version=9)
    assert "Saved value: 70" in desk.post(URL, data | {field(plans[0]): "80"}).text
    desk.post(URL, data | {field(plans[1]): "20"})
    assert weights() == [70, 20]


def test_plan_approved_meanwhile_keeps_its_weight(desk, plans):
    data = form_with(desk.get(URL), field(plans[0]))
    build.approve(plans[0])
    assert "no longer a draft" in desk.post(URL, data | {field(plans[0]): "80"}).text
    assert weights() == [30, 30]


def test_only_drafts_are_removed(desk, plans):
    draft, approved = plans
    build.indicator(draft)
    build.funding(draft)
    build.approve(approved)
    submit_form(desk, f"{URL}?remove={draft.pk}", button="Delete this draft")
    assert "no longer a draft" in desk.post(URL, {"remove": approved.pk}, follow=True).text
    assert list(ActionPlan.objects.all()) == [approved]


def test_readers_cannot_edit(client, supervisor, plans):
    client.force_login(supervisor)
    assert field(plans[0]) not in client.get(URL).text
    assert client.post(URL, {"remove": plans[0].pk}).status_code == 403


def test_readiness_and_budget(desk, plans):
    build.funding(plans[0], pledged=2_500_000)
    build.activity(plans[1], Decimal(10))
    build_plans.draft(plans[0].year, "0").activities.all().delete()
    rows = desk.get(URL).context["rows"]
    assert [row.budget for row in rows] == [Decimal("2.5"), None, None]
    assert [[badge.label for badge in row.problems] for row in rows] == [
        [],
        ["Activity weights total 110", "No budget"],
        ["No weight", "No budget"],
    ]


def test_38_plans_need_no_more_queries(desk, plans, django_assert_num_queries):
    desk.get(URL)
    with CaptureQueriesContext(connection) as few:
        desk.get(URL)
    count = len(few)
    for _plan in range(36):
        build_plans.draft(plans[0].year, "1")
    with django_assert_num_queries(count):
        desk.get(URL)


def test_new_activity_needs_only_a_title(desk):
    year = build_plans.planning_year()
    url = f"/en/admin/actionplans/actionplan/add/?year={year.pk}&planning"
    page = submit_form(desk, url, {"title": "Fair", "weight": "10"}, button="Save")
    editor = submit_form(desk, page.url, button="add")
    editor.form("activities-0-title").submit({"activities-0-title": "Stand"}).accepted()
    assert list(year.plans.get().activities.values_list("start", "finish", "weight")) == [(year.start, year.end, 100)]
