"""What the pages ask of the database, and what they leave to caches."""

import datetime as dt
from decimal import Decimal

import pytest

from actionplans.models import (
    ActionPlan,
    Activity,
    Baseline,
    BaselineActivity,
    Funding,
    Payment,
    ProgressEntry,
    Verification,
)
from tests.reports.build_year import SHAHRIVAR, day, small_year
from tests.support import build

pytestmark = pytest.mark.django_db
PLAN = "/progress/1403/plans/1/"


def large_year(plans, activities):
    """A year of many plans, written in a few statements: each activity has one verified report."""
    year, user, decision = build.year(), build.user(), build.adopted_decision()
    made = ActionPlan.objects.bulk_create(
        ActionPlan(year=year, number=number, title=f"برنامه {number}", weight=1, state="running", approved_by=decision)
        for number in range(1, plans + 1)
    )
    works = Activity.objects.bulk_create(
        Activity(plan=plan, number=number, title=f"کار {number}", weight=1, start=year.start, finish=day(3, 31))
        for plan in made
        for number in range(1, activities // plans + 1)
    )
    baselines = Baseline.objects.bulk_create(
        Baseline(plan=plan, version=1, weight=Decimal(1), decision=decision, in_force_on=decision.adopted_on)
        for plan in made
    )
    of_plan = {baseline.plan_id: baseline for baseline in baselines}
    BaselineActivity.objects.bulk_create(
        BaselineActivity(
            baseline=of_plan[work.plan_id], activity=work, title=work.title, weight=1,
            start=work.start, finish=work.finish, profile=work.profile,
        )
        for work in works
    )  # fmt: skip
    entries = ProgressEntry.objects.bulk_create(
        ProgressEntry(activity=work, as_of=dt.date(2024, 6, 1), percent=50, recorded_by=user, obstacle="مانع")
        for work in works
    )
    Verification.objects.bulk_create(
        Verification(entry=entry, verdict="verified", percent=40, by=user) for entry in entries
    )
    money(made, decision, user)
    build.visit(made)


def money(plans, decision, user):
    """Two commitments a plan, of as many institutions as there are plans, each paid in two parts."""
    fundings = Funding.objects.bulk_create(
        Funding(
            plan=plan, institution=build.institution(f"place-{plan.number}"), pledged=100, approved=100,
            decision=decision, kind=kind,
        )
        for plan in plans
        for kind in Funding.Kind
    )  # fmt: skip
    Payment.objects.bulk_create(
        Payment(funding=funding, amount=10, paid_on=dt.date(2024, 6, day), recorded_by=user)
        for funding in fundings
        for day in (1, 2)
    )


QUERIES = {
    "/progress/1403/": 12,
    "/en/progress/1403/?as_of=1403-06-31": 11,
    "/progress/1403/report.csv": 4,
    "/progress/1403/money.csv": 2,
    "/progress/1403/plans/": 9,
    "/progress/1403/money/": 9,
    "/": 16,
    PLAN: 12,
    f"{PLAN}history/": 21,
}


@pytest.mark.parametrize(("plans", "activities"), [(9, 40), (27, 54)])
def test_a_page_asks_the_same_number_of_questions_for_three_times_the_plans(
    client, case, django_assert_num_queries, plans, activities
):
    large_year(plans, activities)

    for path, queries in QUERIES.items():
        with case(path=path), django_assert_num_queries(queries):
            assert client.get(path).status_code == 200


@pytest.mark.parametrize("years", [1, 4])
def test_list_of_years_has_constant_queries(client, django_assert_num_queries, years):
    for number in range(1401, 1401 + years):
        plan = build.plan(year=build.year(number))
        build.activity(plan)
        build.approve(plan)

    with django_assert_num_queries(5):
        client.get("/progress/")


FILES = ["/progress/1403/report.csv", "/progress/1403/money.csv"]


def test_the_anonymous_page_may_be_kept_and_holds_nothing_of_a_visitor(client, case):
    small_year()

    for path in ["/", "/progress/", SHAHRIVAR, f"/en{SHAHRIVAR}", PLAN, *FILES]:
        with case(path=path):
            response = client.get(path)
            assert response.headers["Cache-Control"] == "public, max-age=0, s-maxage=9"
            assert "Cookie" in response.headers["Vary"]
            assert response.headers["ETag"]
            assert not response.cookies
            assert "csrf" not in response.text


def test_a_page_that_did_not_change_is_not_sent_again(client):
    made = small_year()
    tag = client.get(SHAHRIVAR).headers["ETag"]

    same = client.get(SHAHRIVAR, headers={"If-None-Match": tag})
    build.verification(made.waiting, percent=Decimal(70))
    changed = client.get(SHAHRIVAR, headers={"If-None-Match": tag})

    assert (same.status_code, same.content, changed.status_code) == (304, b"", 200)
    assert changed.headers["ETag"] != tag


def test_the_page_of_a_signed_in_person_stays_with_them(client, council_member):
    small_year()
    client.force_login(council_member)

    response = client.get(SHAHRIVAR)

    assert response.headers["Cache-Control"] == "private, no-cache"
    assert "Cookie" in response.headers["Vary"]
    assert council_member.full_name not in response.content.decode()


def test_a_refused_day_is_not_kept(client):
    small_year()

    assert "Cache-Control" not in client.get("/progress/1403/?as_of=x").headers


def test_nothing_can_be_sent_to_a_page_that_only_shows(client):
    small_year()

    paths = ["/", "/progress/", "/progress/1403/", PLAN, *FILES]
    answers = {path: (client.post(path).status_code, client.head(path).status_code) for path in paths}
    assert answers == dict.fromkeys(paths, (405, 200))


def test_only_the_page_that_lists_counted_indicators_reads_their_readings(client, django_assert_max_num_queries):
    small_year()

    def reads_them(path):
        with django_assert_max_num_queries(20) as queries:
            assert client.get(path).status_code == 200
        return any('AS "counted"' in query["sql"] for query in queries)

    paths = ["/progress/1403/", "/results/", "/progress/1403/trainings/"]
    assert [reads_them(path) for path in paths] == [False, False, True]
