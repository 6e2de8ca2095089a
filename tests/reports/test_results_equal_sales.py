"""The results of ten firms that report the same sales in two years, and one job fewer each in the second."""

import re

import pytest

from council.services.modules import switch_modules
from ops.loading.loading import remove_sample
from reports.models import PriceIndex
from tests.reports.build_results import BILLION, index, members, survey, visit
from tests.reports.results_page import PAGE, headings
from tests.support import build
from tests.support.public_pages import open_public, read_public

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def equal_sales(shared):
    firms = members(10)
    survey(1402, firms, local_sales=BILLION, verdict=["agree"] * 5 + ["disagree"] * 5)
    survey(1403, firms, local_sales=BILLION, staff=9, verdict=["agree"] * 7 + ["disagree"] * 3)
    return firms


def test_equal_sales_with_an_index_of_100_and_145_are_a_fall(client, equal_sales):
    index(1402, 100)
    index(1403, 145)

    page = client.get(PAGE).text

    assert headings(client) == {
        "jobs": "The same firms lost 10 jobs in 2024/25",
        "local_sales": "The same firms’ local sales fell 31% in real terms in 2024/25",
        "exports": "Too few firms reported exports for a total to be shown",
    }
    assert "In 2024/25, member firms lost jobs and local sales fell in real terms." in page
    assert "At current prices the amount did not change, while prices rose 45%." in page
    assert "10 of 10 firms responded for 2024/25 (100%)" in page
    assert "A change is not proof that the cluster caused it." in page
    assert (
        "در سال ۱۴۰۳، فروش استانی بنگاه‌هایی که دو سال پیاپی پاسخ داده‌اند، به قیمت ثابت ۳۱"
        in client.get("/results/").text
    )


def test_without_an_index_the_page_says_so(client, equal_sales):
    index(1403, 145)

    page = client.get(PAGE).text

    assert "No price index has been entered for 2023/24, so amounts are not adjusted for inflation." in page
    assert headings(client)["local_sales"] == "The same firms’ local sales did not change at current prices in 2024/25"
    assert "in real terms" not in page


def test_the_verdict_names_its_best_and_worst_answer_beside_the_year_before(client, equal_sales):
    verdict = client.get(PAGE).context["verdict"]

    assert verdict["heading"] == (
        "70% of firms say membership is worth their time, but only 30% say they won customers through the cluster"
    )
    assert [(row["firms"], row["earlier"]) for row in verdict["rows"]] == [("10 firms", "50%")] * 2


def test_published_figures_outlast_the_surveys_module(client, equal_sales):
    build.cluster()
    paths = ("/results/", "/progress/1403/", "/progress/compare/")
    before = read_public(*paths)

    switch_modules(choices={"surveys": False}, by=None)

    assert "jobs" in headings(client)
    tabs = re.compile("(Overview|نمای کلی) (Firms|بنگاه‌ها) ")  # only the tab goes, like any menu entry
    assert read_public(*paths) == {path: tabs.sub("", text) for path, text in before.items()}
    assert "/en/progress/1403/firms/" in open_public("/en/progress/1403/").links
    assert PAGE in open_public("/en/council/").links


def test_the_open_data_table_has_the_pages_figures(client, equal_sales):
    index(1402, 100)
    index(1403, 145)
    visit(1403, equal_sales[:4])

    earlier, later = client.get("/api/v1/results").json()["rows"]

    assert (earlier["local_sales"], earlier["local_sales_constant"]) == (10 * BILLION, 14_500_000_000)
    assert (later["local_sales_change"], later["local_sales_real_change"]) == ("0.00", "-31.00")
    assert (later["jobs_added"], later["worthwhile_agree"], later["worthwhile_firms"]) == (-10, 7, 10)
    assert (later["firms_reached"], later["members"], later["exports"], earlier["firms_reached"]) == (4, 10, None, None)
    assert b"14500000000" in client.get("/open-data/results.csv").getvalue()


def test_a_years_page_of_firms_compares_sales_at_constant_prices(client, equal_sales):
    def table():
        page = client.get("/en/progress/1403/firms/")
        return page.text, [row["amounts"] for row in page.context["years"]]

    text, amounts = table()
    assert "so amounts are not adjusted for inflation" in text
    assert amounts == [[("—", ""), ("10,000,000,000", "")]] * 2
    index(1402, 100)
    index(1403, 145)

    text, amounts = table()

    assert [local for _exports, local in amounts] == [
        ("10,000,000,000", ""),
        ("14,500,000,000", "10,000,000,000 at current prices"),
    ]
    assert all(part in text for part in ("Constant prices are those of 2024/25.", "10,000,000,000 at current prices"))


def test_a_sample_index_is_marked_and_leaves_with_the_sample(client, equal_sales):
    index(1402, 100, is_sample=True)
    real = index(1403, 145)
    assert "The price index is sample data." in client.get(PAGE).text

    remove_sample()

    assert list(PriceIndex.objects.all()) == [real]
