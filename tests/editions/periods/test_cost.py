"""A period's document reads only what it uses, and says what the whole documents say."""

from decimal import Decimal

import pytest
from django.contrib.auth.models import AnonymousUser
from django.db import connection
from django.test.utils import CaptureQueriesContext

from editions.documents.interim.reading import state_document
from editions.domain.document.records import Records
from editions.domain.document.results import stored_results, year_rows
from reports.domain.reading.reading import read_years
from tests.editions.periods.build_periods import AUTUMN, SUMMER, approval, document_of, reported, stop, verified, work
from tests.reports.build_results import members, visit
from tests.reports.build_year import day
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def plans():
    plan = build.plan(weight=Decimal(50))
    one = build.activity(plan, finish=day(12, 29))
    indicator = build.indicator(plan)
    build.approve(plan, approval())
    other = work(50)
    verified(one, 20, day(5, 31))
    reported(one, 60, day(8, 30))
    reported(other, 10, day(6, 31))
    build.reading(indicator, Decimal(3), day(5, 31))
    stop(other.plan, day(8, 1))
    line = build.funding(one.plan, 900, pledged=900, decision=approval())
    build.payment(line, 100, paid_on=day(6, 31))
    build.payment(line, 200, paid_on=day(7, 1))


def test_start_is_that_of_the_earlier_days_document(plans):
    whole = state_document(build.year(), SUMMER[1])

    before = document_of(AUTUMN)["period"]["before"]

    assert before == {name: whole[name] for name in ("progress", "plans", "money")}
    assert before["money"]["total"]["paid"] == 100
    assert Decimal(before["plans"][0]["indicators"][0]["reported"]) == 3


@pytest.mark.parametrize(
    ("table", "count"), [("council_meeting", 1), ("actionplans_evidence", 2), ("actionplans_verification", 3)]
)
def test_details_are_read_only_for_the_last_day(plans, table, count):
    """Evidence and verdicts are on reports and on readings. The earlier day needs the verdicts on readings."""
    with CaptureQueriesContext(connection) as queries:
        document_of(AUTUMN)

    assert sum(query["sql"].startswith(f'SELECT "{table}"."id"') for query in queries) == count


def test_earlier_years_share_their_queries():
    firms = members(4)
    for count, year in enumerate((1401, 1402, 1403), start=1):
        visit(year, firms[:count])
    years = read_years(AnonymousUser(), counted=True)

    with CaptureQueriesContext(connection) as for_one:
        year_rows(years, last=1401)
    with CaptureQueriesContext(connection) as for_three:
        rows = year_rows(years, last=1403)

    assert [(row.reached, row.members) for row in stored_results(rows).years] == [(1, 4), (2, 4), (3, 4)]
    assert len(for_three) == len(for_one)


def test_reports_share_their_activity(plans):
    earlier, later, _other = Records(build.year(), AUTUMN[1]).entries

    assert earlier.activity is later.activity
