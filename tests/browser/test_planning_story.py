"""A year is planned in an hour: out of last year's spreadsheet, or from last year itself to the council's table."""

from decimal import Decimal

import pytest
from django.test import Client

from actionplans.models import ActionPlan, PlanProposal
from council.models import Cluster, Decision, ProgramYear
from tests.actionplans import build_plans
from tests.actionplans.build_sheets import PLANS, last_years_plans
from tests.browser.counting import Hand
from tests.support import build

pytestmark = pytest.mark.release
WEIGHTS = ["10", "15", "10", "12", "15", "10", "10", "8", "10"]
ACTIVITIES = [5, 5, 5, 5, 4, 4, 4, 4, 4]  # 40


@pytest.fixture
def last_year(person_in):
    """1403 runs with nine plans and forty activities; the council has a rule."""
    build.rule()
    by, year = person_in("staff"), build_plans.planning_year(1403)
    plans = [build.plan(year=year, weight=Decimal(weight)) for weight in WEIGHTS]
    for plan, count in zip(plans, ACTIVITIES, strict=True):
        for _number in range(count):
            build.activity(plan, weight=Decimal(100) / count)
    build_plans.decide(year, *[(plan, PlanProposal.Act.APPROVE, {}) for plan in plans], by=by)
    build_plans.services.approve_year(year=year, by=by)
    build_plans.services.start_year(year=year, by=by)
    Cluster.objects.update(years=5)
    return year


@pytest.fixture
def next_year():
    build.cluster(years=4)
    return build_plans.planning_year(1404)


@pytest.fixture
def desk(visit, person_in):
    browser = visit()
    browser.sign_in(Client(), person_in("facilitator"))
    browser.page.goto("/admin/")
    return Hand(browser.page)


def test_last_years_plans_in_a_spreadsheet_become_nine_drafts(next_year, desk, axe, no_horizontal_scroll):
    desk.press("برنامه‌ها", "#nav-sidebar")
    desk.press("ورود برنامه‌ها از فایل")
    desk.give("برنامه‌ها.xlsx", last_years_plans())
    desk.press("بارگذاری و بررسی")
    assert axe(desk.page) == []
    no_horizontal_scroll(desk.page)
    question = desk.page.locator("[aria-labelledby=choose-title]")
    assert "محل اجرا" in question.inner_text()
    question.locator("select").select_option(label="لازم نیست")
    desk.press("ادامه")
    desk.press("ورود اطلاعات")

    drafts = ActionPlan.objects.filter(year__year=1404, state=ActionPlan.State.DRAFT)
    assert [plan.title for plan in drafts.order_by("number")] == [title for title, _weight in PLANS]
    assert sum(plan.weight for plan in drafts) == 100
    assert {sum(row.weight for row in plan.activities.all()) for plan in drafts} == {100}
    assert desk.count < 20


def test_nine_plans_with_forty_activities_go_from_last_year_to_the_councils_table(last_year, desk, axe):
    desk.press("برنامه‌ها", "#nav-sidebar")
    desk.press("ایجاد سال ۱۴۰۴")
    assert axe(desk.page) == []
    for left_out in last_year.plans.first().activities.all()[:2]:
        desk.tick(f"input[name=activity][value='{left_out.pk}']")
    desk.press("کپی به سال ۱۴۰۴")

    plans = list(ActionPlan.objects.filter(year__year=1404).order_by("number"))
    for plan, weight in zip(plans, ["۱۲", "۱۴", "۱۰", "۱۲", "۱۴", "۱۰", "۱۰", "۸", "۹"], strict=True):
        desk.write(f"input[name=p{plan.pk}-weight]", weight)
    assert "۹۹٫۰۰" in desk.page.locator(".send").inner_text()
    desk.press("رساندن جمع به ۱۰۰")
    assert "۱۰۰٫۰۰" in desk.page.locator(".send").inner_text()
    assert axe(desk.page) == []

    desk.press("پیشنهاد به شورا")
    desk.write("#id_held_on", "۲۰ اسفند ۱۴۰۳")
    desk.press("ثبت پیشنهاد", "#content-main form")

    decision = Decision.objects.get(state=Decision.State.PROPOSED)
    assert decision.plan_proposals.filter(plan__year__year=1404).count() == 9
    assert sum(plan.activities.count() for plan in ActionPlan.objects.filter(year__year=1404)) == 38
    assert ProgramYear.objects.get(year=1404).state == "planning"
    assert "/board/" in desk.page.url
    assert desk.count <= 60
