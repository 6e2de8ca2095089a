"""The office's correction of a paper entry is not presented as a decision of the council."""

import pytest

from actionplans.services.paper import submit_correction
from search.indexing import refresh_entries
from tests.reports.shown import section, shown, texts
from tests.support import build
from tests.support.paper import approve_on_paper, drafts

pytestmark = pytest.mark.django_db
DECISION, CORRECTION = "/en/council/decisions/1403-00-01/", "/en/council/decisions/1403-00-02/"


@pytest.fixture(scope="module", autouse=True)
def _corrected(shared):
    year, clerk = build.year(state="planning"), build.user(is_superuser=True)
    drafts(year, 100)
    approve_on_paper(year, clerk)
    payload = {"activities": [{"number": 1, "finish": "2024-12-20"}]}
    submit_correction(year=year, kind="amend", plan=year.plans.get(), payload=payload, reason="Misread", by=clerk)
    build.meeting(1, state="published")
    refresh_entries()


@pytest.mark.parametrize(
    "path",
    [
        "/en/council/",
        "/en/council/decisions/",
        "/en/council/decisions.csv",
        "/en/council/meetings/1403-00/",
        "/en/council/meetings/1403-01/",
        "/en/feed.atom",
        "/en/progress/1403/feed.atom",
        "/en/search/?q=1403",
        "/sitemap-decisions.xml",
    ],
)
def test_correction_is_not_listed(client, path):
    page = client.get(path).text.replace("/", "-")
    assert "1403-00-01" in page
    assert "1403-00-02" not in page


def test_correction_is_not_counted(client):
    assert "1 decision since" in section(client.get("/en/council/"), "figures").text


def test_decision_lists_its_correction(client):
    links = section(client.get(DECISION), "paper-corrections").links()
    assert [url for _text, url in links] == [CORRECTION]


def test_correction_is_not_called_adopted(client):
    page = shown(client.get(CORRECTION)).one("main")
    assert texts(page.one(id="vote"), class_="figure") == ["Correction"]
    assert "adopted" not in page.text.lower()
    assert DECISION in dict(page.links()).values()


def test_api_keeps_the_correction(client):
    assert len(client.get("/api/v1/decisions").json()["rows"]) == 2
