"""A year of three plans that have only titles, approved on paper months before the portal was set up."""

import datetime as dt
import json
import re
from decimal import Decimal

import pytest
import time_machine
from jsonschema import validate

from actionplans.admin.stale_indicators import stale_indicators
from actionplans.hooks import queues
from actionplans.models import Activity
from actionplans.notifications import visits
from actionplans.services.paper import submit_correction
from council.models import ProgramYear
from editions.documents.interim.reading import state_document
from editions.documents.outputs.pdf import report_data
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.tables.plans import plans as plans_sheet
from editions.domain.document.schemas import schema_15
from editions.services import begin_edition, freeze_edition
from reports.registries.comparing import read_comparison
from tests.actionplans import build_desk, build_plans, editing
from tests.editions import build_editions
from tests.support import build
from tests.support.paper import approve_on_paper, drafts

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "day_one")]
DAY_ONE = "2024-10-25T09:00Z"
MONTH_ENDS = [dt.date(2024, 9, 21), dt.date(2024, 10, 21)]
YEAR = "/en/progress/1403/"


@pytest.fixture(scope="module")
def entered(shared):
    with time_machine.travel(DAY_ONE):
        year = build.year(state="planning")
        build.indicator(drafts(year, None, None, None)[0])
        approve_on_paper(year, build.user(is_superuser=True))


@pytest.fixture
def day_one(entered):
    with time_machine.travel(DAY_ONE):
        yield


@pytest.fixture
def year():
    return ProgramYear.objects.get(year=1403)


def report(*, verified_plans=3, by=None):
    by = by or build.user()
    for row in Activity.objects.select_related("plan"):
        for day, percent in zip(MONTH_ENDS, (Decimal(5), Decimal(9)), strict=True):
            build.entry(row, percent, day, by=by, verified=percent if row.plan.number <= verified_plans else None)


def api_rows(client):
    return client.get("/api/v1/progress").json()["rows"]


def test_pages_give_no_verdict(client):
    report()
    assert "9.0% of the work done" in editing.text_of(client.get(YEAR), "#headline")
    for url in ("/en/", YEAR, f"{YEAR}plans/", f"{YEAR}plans/1/", "/en/progress/compare/"):
        page = client.get(url)
        assert "In progress" in editing.text_of(page, ".st"), url
        assert not re.search(r'% expected|>Planned<|class="context"|approved schedule', page.text), url


def test_silence_is_no_delay(client):
    report()
    with time_machine.travel("2025-03-10T09:00Z"):
        page = client.get(f"{YEAR}plans/")
    assert "Update overdue" in editing.text_of(page, ".st")
    assert "What fell behind" not in page.text


def test_api_has_no_expected_figure(client):
    report()
    rows = api_rows(client)
    assert [row["status"] for row in rows] == [None] * 4
    assert {(row["has_schedule"], row["expected"]) for row in rows} == {(False, None)}


def test_partly_verified_is_not_overdue(client):
    report(verified_plans=1)
    page = client.get(YEAR)
    assert "Awaiting verification" in editing.text_of(page, "#headline")
    assert editing.text_of(page, "#slipped").count("Not verified") == 2
    assert not api_rows(client)[0]["update_overdue"]


def test_reported_figures_are_bars(client):
    report(verified_plans=0)
    for url in ("/en/", YEAR):
        page = client.get(url)
        assert page.text.count('<rect class="pending" width="9%"') == 4
        assert "not verified" in editing.text_of(page, "#headline")
        assert "verified" not in editing.text_of(page, ".plans")


def test_document_gives_no_verdict(year):
    report()
    document = state_document(year, MONTH_ENDS[1])
    schema = schema_15()
    for part in ("progress", "plans"):
        validate(document[part], schema["properties"][part] | {"$defs": schema["$defs"]})
    printed = str(report_data(Reader(document, "en"), "0" * 64, ""))
    assert "3 action plans: 3 in progress." in printed
    assert not re.search(r"on_track|'planned'|approved schedule", printed)
    assert printed.count("'Expected'") == printed.count("'Planned'") == 1  # in the method


def test_workbook_has_no_expected_figure(year):
    report()
    sheet = plans_sheet(Reader(state_document(year, MONTH_ENDS[1]), "en"))
    place = [column.title for column in sheet.columns].index("Expected percent")
    assert [row[place] for row in sheet.rows] == [None, None, None]


def test_report_needs_no_obstacle(client, facilitator):
    client.force_login(facilitator)
    activity = Activity.objects.first()
    page = client.get(build_desk.plan_url(activity.plan, "en"))
    assert "Planned" not in editing.text_of(page, ".report")
    assert "Every text on this page is public" in page.text
    build_desk.save(client, build_desk.row(activity, "1"))
    assert build_desk.entries(activity) == [1]


def test_amended_is_said_once(client, year, staff):
    change = {"activities": [{"number": 1, "finish": "2025-01-01"}]}
    build_plans.decide(year, (year.plans.get(number=1), "amend", change), by=staff)
    pages = ("/en/", YEAR, f"{YEAR}plans/", f"{YEAR}plans/1/")
    assert [url for url in pages if re.search(r"Amended(</a>)?\.", client.get(url).text)] == [YEAR]


def test_plans_page_opens_on_the_calendar(client):
    page = client.get(f"{YEAR}plans/")
    assert editing.elements(page, ".sec")[0].get("id") == "gantt"
    assert editing.elements(page, "#made")[0].xpath("ancestor-or-self::details[not(@open)]")


def test_empty_past_year_has_no_tab(client):
    build.year(1401, state="planning")
    build.year(1402, state="planning", reported_plan_count=2)
    assert editing.text_of(client.get(YEAR), ".years") == "2024/25 2023/24 All"
    assert "2022/23" in editing.text_of(client.get("/en/progress/1401/"), ".years")


def test_texts_keep_line_breaks(client):
    build.entry(Activity.objects.get(plan__number=1), narrative="One\n<Two>")
    for prefix in ("", "/en"):
        assert "One<br>&lt;Two&gt;" in client.get(f"{prefix}/progress/1403/plans/1/").text


def test_correction_is_not_counted(year, staff, cheap_files):
    change = {"activities": [{"number": 1, "finish": "2025-01-01"}]}
    submit_correction(year=year, kind="amend", plan=year.plans.first(), reason="Misread", by=staff, payload=change)
    assert read_comparison(staff)[0].decisions == 1
    assert len(state_document(year, MONTH_ENDS[1])["decisions"]) == 1
    for row in Activity.objects.all():
        build.entry(row, Decimal(100), verified=Decimal(100))
    ProgramYear.objects.update(state="closed")
    with time_machine.travel("2025-05-01T09:00Z"):
        edition = freeze_edition(edition=begin_edition(year=ProgramYear.objects.get(), by=staff), by=staff)
        build_editions.publish(edition)
        assert len(json.loads(edition.document)["decisions"]) == 1
        assert read_comparison(staff)[0].decisions == 1


def tasks(user):
    return {item.title: item.count for item in queues.waiting_items(user) + visits.waiting_items(user) if item.count}


def test_monthly_report_is_the_only_task():
    owner = build.user(is_superuser=True)
    assert tasks(owner) == {"Plans that need their monthly report": 3}
    report(verified_plans=0, by=owner)
    assert tasks(owner) == {}


def test_visit_counts_from_the_day_of_entry(supervisor):
    with time_machine.travel("2024-12-23T09:00Z"):
        assert tasks(supervisor) == {}
    with time_machine.travel("2024-12-24T09:00Z"):
        assert tasks(supervisor) == {"Supervision visit due": 1}


def test_visit_needs_a_supervisor():
    with time_machine.travel("2024-12-24T09:00Z"):
        assert "Supervision visit due" not in tasks(build.user(is_superuser=True))


@pytest.mark.engines
def test_indicator_counts_from_the_day_of_entry():
    with time_machine.travel("2025-02-22T09:00Z"):
        assert not stale_indicators()
    with time_machine.travel("2025-02-23T09:00Z"):
        assert stale_indicators()
