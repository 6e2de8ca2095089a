"""Home, the last year's page and the handover page lead to the published closing report."""

import pytest

from council.models import Cluster
from editions.domain.closing.period import covered_years
from editions.models import ClosingReport, ClosingVersion
from editions.models.closing import CRITERIA
from editions.templatetags import closing_report
from tests.editions import build_editions
from tests.reports.shown import shown

pytestmark = pytest.mark.django_db
PAGES = ["/en/", "/en/progress/1403/", "/en/handover/"]
LINK = 'closing-report.pdf"'


def write_report(*, is_published):
    ClosingReport.objects.create(is_published=is_published, **dict.fromkeys(CRITERIA, "Good."))


def linking_pages(client):
    return [path for path in PAGES if LINK in client.get(path).text]


@pytest.fixture
def annual_report(db):
    build_editions.publish(build_editions.frozen(build_editions.ready_year()))


def test_published_report_is_linked(client, annual_report):
    write_report(is_published=True)

    assert linking_pages(client) == PAGES


def test_earlier_year_has_no_link(client, annual_report):
    write_report(is_published=True)
    Cluster.objects.update(years=4)

    assert linking_pages(client) == ["/en/", "/en/handover/"]


def test_draft_is_not_linked(client, annual_report):
    write_report(is_published=False)

    assert linking_pages(client) == []


def test_report_without_content_is_not_linked(client):
    build_editions.ready_year()
    write_report(is_published=True)

    assert linking_pages(client) == []


def buttons(client):
    pages = [shown(client.get(path)) for path in [*PAGES, "/en/results/"]]
    return {text for page in pages for text, url in page.links() if "closing-report.pdf" in url}


def test_every_button_names_the_years(client, annual_report):
    write_report(is_published=True)

    assert buttons(client) == {"Closing report (PDF) 2024/25"}
    assert "Editable copy; 2024/25" in client.get("/en/results/").text


@pytest.mark.usefixtures("english")
@pytest.mark.parametrize(
    ("years", "period"), [([1401, 1402, 1403], "2022/23 to 2024/25"), ([1401, 1403], "2022/23 and 2024/25")]
)
def test_period_leaves_out_a_missing_year(monkeypatch, years, period):
    monkeypatch.setattr(closing_report, "covered_years", lambda version: years)

    assert closing_report.closing_period() == period


def test_version_keeps_its_own_years(annual_report):
    version = ClosingVersion(document={"reports": []})

    assert covered_years(version) == []
    assert covered_years(None) == [1403]
