"""The parts of a year in a browser: a crowded calendar, the way by tabs, and what reaches paper."""

from decimal import Decimal
from itertools import pairwise

import pytest

from actionplans.models import ActionPlan, Activity
from tests.handover import build_handover
from tests.members import build_firms
from tests.reports.build_courses import answer, ended
from tests.reports.build_year import day, small_year
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.release
YEAR = "/progress/1403/"
PARTS = [f"{YEAR}plans/", f"{YEAR}money/", f"{YEAR}trainings/", f"{YEAR}firms/", "/handover/"]
OPEN_FOLDS = "document.querySelectorAll('main details').forEach(fold => { fold.open = true })"
ON_PAPER = {
    f"{YEAR}plans/": [".calendar .months", ".calendar li.lane", ".calendar .lane-end", "#made table"],
    f"{YEAR}money/": ["#money .note", "#money-plans .note", "#money-funders .note"],
    f"{YEAR}trainings/": ["#sums", "#courses .fold--rest li", "#feedback table", "#made li"],
    f"{YEAR}firms/": ["#sums", "#sizes li", "#years table", "#made li"],
    "/handover/": ["#readiness", "#criteria .fold--rest li", "#duties .fold--rest li", "#time table"],
}


def crowded_plan(decision):
    """Thirty activities with long names. Every tenth is a milestone, and the last has no dates."""
    plan = build.plan(3, Decimal(0))
    for number in range(29):
        start = day(1 + number % 9, 1 + number)
        dates = {"start": start, "finish": day(3 + number % 9, 20)}
        if number % 10 == 5:
            dates = {"start": start, "finish": start, "profile": Activity.Profile.MILESTONE}
        title = f"برگزاری جلسه هماهنگی با اتحادیه‌های صنفی شهرستان {number}"
        build.activity(plan, Decimal(3), verified=3 * number, title=title, **dates)
    build.activity(plan, Decimal(13), reported=40)
    build.approve(plan, decision)


@pytest.fixture
def year(db):
    made = small_year()
    crowded_plan(made.decision)
    build.year(1402, reported_plan_count=2)
    ActionPlan.objects.filter(pk=made.two.pk).update(state="stopped", stopped_by=made.decision, stopped_on=day(6, 1))
    for kind in ("cash", "in_kind"):
        build.payment(build.funding(made.one, 33_200_000_000, kind=kind, decision=made.decision), 12_345_678_900)
    courses = [ended(made.one, day(4, 20), 1, slug=f"course-{number}") for number in range(6)]
    for grade in range(1, 6):
        answer(build_trainings.enrolment(courses[0], state="completed"), grade)
        build_firms.firm_return()
    build_handover.criterion(score=4)
    build_handover.criterion(score=1)
    build_handover.duty("accepted")


def test_parts_are_accessible_and_fit(look_over, year):
    look_over(*PARTS, public=True, steps=[lambda page: page.evaluate(OPEN_FOLDS)])


def test_thirty_bars_stay_apart(visit, year):
    page = visit(width=360).page
    page.goto(f"{YEAR}plans/")

    boxes = [bar.bounding_box() for bar in page.locator("summary.lane").last.locator(".g-span").all()]

    assert len(boxes) == 26
    assert min(box["height"] for box in boxes) >= 3
    assert all(upper["y"] + upper["height"] < lower["y"] for upper, lower in pairwise(boxes))


def test_tabs_lead_through_the_year(visit, year):
    page = visit(width=360, script=False).page
    page.goto(f"/en{YEAR}")

    visited = []
    for name in ("Plans", "Budget", "Courses", "Firms", "Overview"):
        page.locator(".year-tabs").get_by_role("link", name=name).click()
        visited.append(page.url.partition(YEAR)[2])

    assert visited == ["plans/", "money/", "trainings/", "firms/", ""]


def test_folded_figures_are_printed(visit, year, no_horizontal_scroll):
    page = visit(width=688).page  # A4 without its margins
    page.emulate_media(media="print")

    for path, parts in ON_PAPER.items():
        page.goto(path)
        assert [part for part in parts if not page.locator(part).first.is_visible()] == [], path
        assert page.locator(".year-tabs:visible").count() == 0
        no_horizontal_scroll(page)
