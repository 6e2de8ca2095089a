"""The programme on one page."""

from io import BytesIO

import pytest
from pypdf import PdfReader

from accounts.views.guards.throttle import Throttle
from core import static_copy
from council.models import Cluster
from editions.documents.programme.summary import summary_data
from editions.views import interim
from persian.jalali import today, year_of
from tests.editions.periods.build_periods import approval, as_text, verified, work
from tests.reports.build_results import BILLION, index, members, survey, visit
from tests.reports.build_year import day
from tests.support import build
from tests.support.public_pages import open_public

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
URL = "/en/progress/summary.pdf"
THIS_YEAR = year_of(today())


def only_page(response):
    [page] = PdfReader(BytesIO(response.content)).pages
    assert (round(page.mediabox.width), round(page.mediabox.height)) == (595, 842)
    return " ".join(page.extract_text().split())


@pytest.fixture
def plan():
    activity = work()
    verified(activity, 40, day(6, 31))
    return activity.plan


@pytest.fixture
def surveys():
    """Real sales halve, and then rise by a tenth. Firms lose jobs, and then add some."""
    firms = members(10)
    for year, sales, staff in [(1401, 100, 12), (1402, 50, 10), (1403, 55, 11)]:
        survey(year, firms, local_sales=sales * BILLION, staff=staff)
        index(year, 100)
        visit(year, firms[:6])


def test_needs_a_year_that_has_begun(client):
    assert client.get(URL).status_code == 404
    assert "summary.pdf" not in client.get("/en/results/").text


def test_office_without_a_survey(client, plan):
    text = only_page(client.get(URL))

    assert "Progress in 2024/25." in text
    assert "40.0%" in text
    for empty in ("What changed for firms", "Approved", "Paid", "Gaps", "self-reported"):
        assert empty not in text


def test_year_without_reports_has_no_dangling_dash(client):
    work()
    assert "In progress –" not in only_page(client.get(URL))


def test_every_begun_year_has_a_row(plan):
    Cluster.objects.update(years=THIS_YEAR - 1401 + 2)
    build.year(THIS_YEAR + 1)

    rows = summary_data()["years"]["rows"]

    assert len(rows) == THIS_YEAR - 1400
    assert "Not recorded in this portal." in as_text(rows[-1])


def test_cash_and_kind_are_apart_and_not_totalled(plan):
    for kind, paid in [("cash", 2), ("in_kind", 3)]:
        line = build.funding(plan, 4 * BILLION, pledged=4 * BILLION, kind=kind, decision=approval())
        build.payment(line, paid * BILLION)

    table = summary_data()["years"]

    assert table["head"][-2:] == ["Paid in cash\n(billion rials)", "Provided in kind\n(billion rials)"]
    assert table["rows"][-1][-3:] == [["n", "8"], ["n", "2"], ["n", "3"]]
    assert table["foot"] is None


def test_staff_get_what_a_visitor_gets(client, staff_client, plan):
    build.activity(build.plan(title_en="A draft"))
    build.funding(plan, pledged=9 * BILLION)
    client.logout()

    assert only_page(staff_client.get(URL)) == only_page(open_public(URL))


def test_sentence_agrees_with_the_charts(client, surveys):
    text = only_page(client.get(URL))

    assert "Between 2022/23 and 2024/25, member firms lost jobs and local sales fell in real terms." in text
    assert "local sales fell 45% in real terms" in text
    assert "2023/24: 20 fewer; 2024/25: 10 more" in text
    assert "A firm counts once a year" in text
    assert "+10%" not in text


def test_results_page_dates_its_key_figures(surveys):
    text = open_public("/en/results/").text

    assert "the same firms’ local sales in 2024/25, in real terms" in text
    assert "in 2024/25, at firms that also responded the year before" in text


@pytest.mark.long
@pytest.mark.parametrize("url", [URL, "/progress/summary.pdf"])
def test_fifteen_years_fit(client, plan, surveys, url):
    Cluster.objects.update(first_year=THIS_YEAR - 14, years=10)
    for ordinal, year in enumerate(range(THIS_YEAR - 14, THIS_YEAR + 1), 1):
        if year not in (1401, 1402, 1403):
            build.year(year, ordinal=ordinal + 3)

    [page] = PdfReader(BytesIO(client.get(url).content)).pages
    heights = []
    page.extract_text(visitor_text=lambda text, matrix, *_rest: text.strip() and heights.append(matrix[5]))

    assert len(summary_data()["years"]["rows"]) == 15
    assert min(heights) > 0


def test_shares_the_limit_of_status_files(client, plan, monkeypatch):
    monkeypatch.setattr(interim, "throttle", Throttle("status_files", {"make": "1/10m/ip"}))

    assert client.get("/en/progress/1403/state.docx").status_code == 200
    assert client.get(URL).status_code == 429


def test_is_linked_and_copied(staff_client, plan):
    assert URL in staff_client.get("/en/results/").text
    assert URL in staff_client.get("/en/admin/reports/overview/").text
    assert static_copy.is_copied(URL)
