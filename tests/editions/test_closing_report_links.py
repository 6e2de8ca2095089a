"""Home, the last year's page and the handover page lead to the published closing report."""

import pytest

from council.models import Cluster
from editions.models import ClosingReport
from editions.models.closing import CRITERIA
from tests.editions import build_editions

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
