"""A plan's page in the admin, its history, and the list of plans."""

import datetime as dt
from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from actionplans import services
from actionplans.models import Baseline, PlanProposal
from council.models import Institution
from council.services import revoke_decision
from tests.actionplans import build_plans
from tests.actionplans.approved_plan import adopt
from tests.actionplans.editing import amend, edit, elements, history, rows_in, text_of, url
from tests.support import build

pytestmark = pytest.mark.django_db
OCTOBER, HOUR = dt.date(2024, 10, 1), dt.timedelta(hours=1)
LIST = "/en/admin/actionplans/actionplan/"


@pytest.fixture
def reported(plan, staff):
    build.entry(plan.activities.get(number=1), Decimal(90), OCTOBER, verified=Decimal(85), obstacle="Late term")
    build.reading(plan.indicators.get(), Decimal(15), OCTOBER, verified=Decimal(14))
    line = build.funding(plan, approved=4_000_000, institution=plan.lead, decision=plan.approved_by)
    services.record_payment(funding=line, amount=1_500_000, paid_on=OCTOBER, by=staff)
    build.funding(plan, pledged=9_000_000, institution=plan.lead)
    return plan


@pytest.mark.parametrize(
    ("day", "text"),
    [(20, "Next deadline 20 December 2024 today"), (21, "Past deadline 20 December 2024 1 day overdue")],
)
def test_past_deadline_is_not_next(editor, reported, clock, facilitator, day, text):
    clock.move_to(f"2024-12-{day}T10:00+03:30")
    editor.force_login(facilitator)

    assert text in text_of(editor.get(url(reported)), ".figures")


def test_the_page_shows_progress_budget_and_deadline(editor, reported):
    page = editor.get(url(reported))

    assert text_of(page, ".figures") == (
        "Progress At risk 51.0% done, 61.1% expected Last verified 1 October. Covers 1 of 2 activities. "
        "Budget paid 1.5 of 4 million rials 2.5 million rials outstanding "
        "Next deadline 20 December 2024 in 40 days Internships The plan ends on 20 December 2024"
    )
    assert [row[3:] for row in rows_in(elements(page, "#activities")[0])] == [
        ("60%", "69.7%", "85%", "On track"),
        ("40%", "—", "—", "Update overdue"),
    ]
    assert ("Interns 14 of 20 people" in text_of(page, "#indicators"), "Late term" in page.text) == (True, True)


def test_an_obstacle_is_listed_until_its_activity_is_reported_as_finished(editor, reported):
    listed = []
    for percent, day in ((95, 5), (100, 6)):
        build.entry(reported.activities.get(number=1), Decimal(percent), dt.date(2024, 11, day))
        listed.append("Late term" in editor.get(url(reported)).text)

    assert listed == [True, False]


def test_the_list_shows_progress_and_status(editor, reported):
    build.plan(1, year=build_plans.planning_year(1404), title="Next")

    def listed(**query):
        found = elements(editor.get(LIST, query), "#result_list")
        return [row[1:] for table in found for row in rows_in(table)]

    assert listed(year=1403)[0] == ("1", "Cooperation with university Science Park", "50%", "51.0%", "At risk")
    assert [len(listed(**query)) for query in ({"year": 1403}, {"year": "all"}, {"status": "on_track"})] == [2, 3, 0]
    assert listed(q="Next") == [("1", "Next 1404", "100%", "—", "Draft")]
    assert "Weights total 100%" in editor.get(LIST, {"year": "۱۴۰۳"}).text


def test_history_shows_before_after_who_and_why(editor, plan, meeting, staff, facilitator, clock):
    amend(editor, plan, contact="Arash", activities__0__title_en="Internship", indicators__0__target="18")
    clock.shift(HOUR)
    decision = adopt(staff)
    clock.shift(HOUR)
    revoke_decision(decision=decision, by=staff, why="Wrong count")

    target = ("Target Indicator 1: Interns", "20", "18")
    assert history(editor, plan)[:5] == [
        ("Decision 1403/02-01 revoked", f"{staff} Reason: Wrong count", [(target[0], "18", "20")]),
        ("Amended by the council", f"{staff} · Decision 1403/02-01 · Version 2 Reason: The term ends later", [target]),
        (
            "1 change proposed to the council",
            f"{facilitator} · {meeting} · 24 November 2024 Reason: The term ends later",
            [target],
        ),
        (
            "Correction published",
            f"{facilitator} Reason: Typo",
            [("Title in English Activity 1", "Internships", "Internship")],
        ),
        ("1 change saved", str(facilitator), [("Contact", "—", "Arash")]),
    ]


def test_history_shows_a_drafts_rows_partners_and_budget(editor, plan, clock):
    draft, chamber = build_plans.draft(build_plans.planning_year(1404), "10"), Institution.objects.get(key="chamber")
    build.funding(draft, institution=chamber)
    clock.shift(HOUR)

    edit(editor, draft, partners=[chamber.pk], activities__0__weight="70", budget__0__pledged="2000")

    assert history(editor, draft)[0][2] == [
        ("Partner institutions", "—", "Chamber"),
        ("Weight Activity 1: فعالیت آزمایشی 1", "100%", "70%"),
        ("Amount (rials) Budget: Chamber", "1,000,000", "2,000 · 998,000 less"),
    ]


def test_an_older_baseline_says_not_recorded_and_stays_so(editor, plan, staff):
    old = build.plan(1, year=build_plans.planning_year(1404), lead=plan.lead)
    build.activity(old, done_when="گزارش")
    build.approve(old)
    payload = {"activities": [{"number": 1, "done_when": "کتاب", "finish": "2025-12-01"}]}
    build_plans.decide(plan.year, (old, PlanProposal.Act.AMEND, payload), day=OCTOBER, by=staff)
    PlanProposal.objects.update(before=None)

    pages = [
        editor.get(reverse("admin:actionplans_baseline_change", args=[row.pk])).text
        for row in Baseline.objects.filter(plan=old).order_by("version")
    ]

    assert [(page.count("not recorded"), "Science Park" in page) for page in pages] == [(2, False), (0, True)]
    amended = next(rows for title, _about, rows in history(editor, old) if title == "Amended by the council")
    assert [row[1:] for row in amended] == [
        ("20 March 2026", "1 December 2025 · 109 days earlier"),
        ("not recorded", "کتاب"),
    ]


def test_the_pages_cost_the_same_however_much_happened(editor, reported, meeting, staff):
    def costs():
        found = []
        for address in (LIST, url(reported), url(reported, "plan_budget"), url(reported, "actionplan_history")):
            with CaptureQueriesContext(connection) as queries:
                editor.get(address)
            found.append(len(queries))
        return found

    amend(editor, reported, indicators__0__target="18")
    adopt(staff)
    costs()
    before = costs()
    for target in ("17", "16"):
        amend(editor, reported, indicators__0__target=target, contact=target)
        adopt(staff)
        build.funding(reported, approved=5, decision=reported.approved_by)

    assert costs() == before


def test_replaced_form_returns_its_text(editor, plan):
    old_form = editor.post(url(plan), {"title": "Typed before the upgrade"})

    assert (old_form.status_code, "Typed before the upgrade" in old_form.text) == (409, True)
    assert editor.get(f"{LIST}x/change/").status_code == 404
