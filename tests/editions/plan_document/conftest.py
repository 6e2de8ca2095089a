import pytest

from tests.actionplans.build_plans import planning_year
from tests.reports.build_year import day
from tests.support import build


@pytest.fixture
def year(cluster):
    return planning_year()


@pytest.fixture
def draft(year):
    plan = build.plan(year=year, title="Export fair", objective="Sell abroad", lead=build.institution("guild", "Guild"))
    build.activity(
        plan, title="Book a hall", start=day(3, 31), finish=day(5, 1), done_when="Lease", responsible="Karimi"
    )
    build.indicator(plan, title="Visitors", unit="people", baseline_value=5, target=120)
    return plan
