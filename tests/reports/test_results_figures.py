"""Each key figure of the results page names its own year and respondents."""

import pytest

from tests.reports.build_results import BILLION, index, members, survey, visit
from tests.reports.shown import section, shown

pytestmark = pytest.mark.django_db
PAGE = "/en/results/"


@pytest.fixture
def firms():
    firms = members(5)
    survey(1402, firms, local_sales=BILLION)
    return firms


def test_figures_name_their_own_year(client, firms):
    survey(1403, firms, staff=9)
    page = shown(client.get(PAGE))
    assert "5 fewer jobs in 2024/25, at firms that also responded the year before" in page.one(id="jobs").text
    assert "45 jobs at 5 firms, 2024/25." in page.one(id="jobs").text
    assert page.one(id="local_sales").text == "5 billion rials local sales at 5 firms, 2023/24."
    assert page.all(id="exports") == []
    assert "may differ from a final annual report" in page.one(id="method").text


def test_change_names_its_prices(client, firms):
    survey(1403, firms, local_sales=BILLION)
    assert "at current prices" in section(client.get(PAGE), "local_sales").text
    index(1402, 100)
    index(1403, 145)
    figure = section(client.get(PAGE), "local_sales").text
    assert "−31%" in figure
    assert "in real terms" in figure


def test_lost_jobs_are_not_columns(client, firms):
    survey(1403, firms, staff=9)
    survey(1404, firms, staff=11)
    assert section(client.get(PAGE), "jobs-chart").one("ul").text == "2024/25 5 fewer 2025/26 10 more"


def test_one_year_is_a_plain_figure(client):
    visit(1403, members(4)[:3])
    page = shown(client.get(PAGE))
    assert page.one(id="reach").one(class_="figure").text == "3 of 4"
    assert page.all(class_="plot") == []
    assert page.all(class_="key-figures") == []
