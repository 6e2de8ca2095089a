"""What documents since schema 7 say of indicators, withheld texts and purchases, and what they leave out."""

import json
import re

import pytest
from jsonschema import validate

from actionplans.hooks.public_content import EVIDENCE, REPORT, VERDICT
from council.models import ProgramYear
from editions.documents.closing.content import Content
from editions.documents.interim.reading import state_document
from editions.documents.outputs.pdf import report_data
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.tables import tables_of
from editions.domain.closing.document import closing_document
from editions.domain.differences import differences
from editions.domain.document.schemas import schema_15
from editions.domain.todo import tasks_of
from editions.models import ClosingReport
from editions.services import begin_edition, freeze_edition
from editions.services.verifying import faults
from filing.withholding.services import restore, withhold
from members.domain.surveys.withdrawn import notice
from members.models import ReturnRound
from tests.editions import build_editions
from tests.editions.rows import published
from tests.market import build_cases
from tests.reports.build_results import members, survey, visit
from tests.reports.build_year import day, evidence, small_year
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cheap_files")]
SCHEMA = schema_15()
PAGE = "/en/progress/1403/editions/1/"


def today_document():
    year = ProgramYear.objects.get(year=1403)
    return state_document(year, year.end)


def printed(document):
    return report_data(Reader(document, "en"), "0" * 64, "")


def closing_text(*editions):
    documents = [json.loads(edition.document) for edition in editions]
    return str(Content(documents, closing_document(ClosingReport())).blocks())


def every_text(client, edition):
    """The report's page, printed text and workbook, and the closing report."""
    document = json.loads(edition.document)
    validate(document, SCHEMA)
    sheets = [table.rows for table in tables_of(Reader(document, "en"), [])]
    return [client.get(PAGE).text, str(printed(document)), str(sheets), closing_text(edition)]


def test_empty_parts_are_left_out():
    decision = build.adopted_decision()
    for number in range(1, 5):
        plan = build.plan(number, 25)
        build.activity(plan, verified=50, as_of=plan.year.end)
        build.approve(plan, decision)
    ProgramYear.objects.update(state="closed")
    report = printed(today_document())
    headings = {block["text"] for block in report["blocks"] if block["kind"] in ("heading", "chapter")}
    columns = {title for block in report["blocks"] for title in block.get("head", ())}
    assert report["cover"]["tiles"] == [["Progress", "50.0%", "of the work done"]]
    assert headings.isdisjoint({"Budget", "Money", "Courses", "Firms and jobs", "What changed for firms"})
    assert columns.isdisjoint({"Reason", "Corrective action", "Verified result", "Evidence", "Expected"})
    assert str(report).count("No reason was recorded") == 1
    assert "4 action plans: 4 partly done." in report["cover"]["summary"]


def test_target_without_final_report_is_not_missed(client):
    made = build_editions.ready_year()
    build.reading(build.indicator(made.one, target=10), 8, as_of=day(4, 31), verified=8)
    build.reading(build.indicator(made.one, target=10), 12, as_of=day(4, 31), verified=12)
    build.approve(made.one, made.decision)
    texts = every_text(client, build_editions.publish(build_editions.frozen(made)))
    year, plan = (client.get(f"/en/progress/1403/{path}").text for path in ("", "plans/1/"))
    assert all("not reached by 21 july 2024" in text.lower() for text in (*texts, year, plan))
    assert "verified as met: 1 of 2" in texts[1]
    assert "1 missed" not in year


def test_summary_names_the_headline_indicator():
    made = build_editions.ready_year()
    build.reading(build.indicator(made.one, title_en="Meetings", level="output"), 100, verified=100)
    build.indicator(made.one, title_en="Exports", level="impact")
    build.approve(made.one, made.decision)
    table = next(block for block in printed(today_document())["blocks"] if block["kind"] == "table")
    assert "Exports" in str(table)
    assert "Meetings" not in str(table)


def test_jobs_total_has_its_response_rate(client):
    made = build_editions.ready_year()
    survey(1403, members(10)[:6])
    build.reading(build.indicator(made.one, measure="jobs"), 60, verified=60)
    build.approve(made.one, made.decision)
    texts = every_text(client, build_editions.publish(build_editions.frozen(made)))
    texts += [client.get(f"/en/progress/1403/{path}").text for path in ("", "plans/1/")]
    assert ["6 of 10 firms answered the survey (60%)" in text for text in texts] == [True] * 6


def test_later_report_follows_withholding(client, supervisor):
    made = build_editions.ready_year()
    verdict, file = made.verified.verifications.get(), evidence(made.waiting, supervisor, is_public=True)
    before, draft = today_document(), build_editions.draft(made)
    for content, row in ((REPORT, made.waiting), (VERDICT, verdict), (EVIDENCE, file)):
        withhold(content=content, row=row, reason="Names a person", by=supervisor)
    edition = build_editions.publish(freeze_edition(edition=draft, by=made.facilitator))
    page, *_others = every_text(client, edition)
    changes = differences(before, today_document())
    assert changes
    for private in (made.waiting.obstacle, made.waiting.corrective_action, verdict.reason):
        assert private not in edition.document
        assert private not in [change.old for change in changes]
    assert "Withheld by the technical supervisor" in page
    assert f'"is_public":false,"sha256":"{file.file.sha256}"' in edition.document


def test_withholding_alters_no_report(supervisor):
    made = build_editions.ready_year()
    rows = (REPORT, made.waiting), (VERDICT, made.verified.verifications.get())
    build_editions.publish(build_editions.frozen(made))
    for content, row in rows:
        withhold(content=content, row=row, reason="Private", by=supervisor)
    build_editions.frozen(made, erratum="Private words")
    assert list(faults()) == []
    for content, row in rows:
        restore(content=content, row=row, reason="Mistake", by=supervisor)
    assert list(faults()) == []


def test_withheld_obstacle_prefills_no_note(supervisor):
    made = build_editions.ready_year()
    withhold(content=REPORT, row=made.waiting, reason="Private", by=supervisor)
    assert [task.proposed for task in tasks_of(begin_edition(year=made.year, by=made.facilitator))] == [{}, {}]


def test_reports_count_purchases(client):
    made = build_editions.ready_year()
    for winner in [build_cases.Winner.LOCAL, *[build_cases.Winner.OTHER_PROVINCE] * 4]:
        build_cases.row(winner=winner)
    for text in every_text(client, build_editions.publish(build_editions.frozen(made))):
        assert "4 of 5 recorded purchases went outside the province" in text
        assert "Not all purchases are recorded" in text
    assert state_document(made.year, day(6, 31))["purchases"] is None


def test_running_year_is_not_averaged():
    made, firms = small_year(), members(10)
    for year, reached in ((1401, 7), (1402, 9), (1403, 1)):
        build.year(year, state="closed" if year < 1403 else "running")
        visit(year, firms[:reached])
    text = closing_text(published(made.one.year, 2, made.decision))
    assert "reached 80% of its members a year (2022/23 and 2023/24)" in text
    assert "2024/25 (so far)" in text


def test_withdrawn_figures_leave_later_reports(client):
    made, firms = build_editions.ready_year(), members(10)
    survey(1402, firms, staff=10, local_sales=10**9)
    survey(1403, firms, staff=443, local_sales=77 * 10**9)
    ReturnRound.objects.filter(year=made.year).update(jobs_withdrawn_on=made.year.end, sales_withdrawn_on=made.year.end)
    for text in every_text(client, build_editions.publish(build_editions.frozen(made))):
        assert "The jobs figures for 2024/25" in text
        assert "The sales and export figures for 2024/25" in text
        assert not re.search(r"\b4,?[34]30\b|770 billion|770000000000|employed 0", text)


def test_frozen_report_keeps_withdrawn_figures(client):
    made = build_editions.ready_year()
    survey(1403, members(10), staff=443)
    build_editions.publish(build_editions.frozen(made))
    assert "were withdrawn" not in client.get(PAGE).text
    ReturnRound.objects.update(jobs_withdrawn_on=made.year.end)
    assert client.get(PAGE).context["withdrawals"] == [notice("jobs", 1403)]
    assert "were withdrawn" in client.get(PAGE).text
    assert "4,430" in client.get(PAGE).text
    assert "4,430" not in client.get("/en/progress/compare/").text


def test_new_status_rules_are_no_correction():
    build_editions.ready_year()
    new, added = today_document(), {"headline", "purchases", "lacks_final_report", "withheld"}
    old = json.loads(json.dumps(new), object_hook=lambda row: {key: row[key] for key in row.keys() - added})
    old["plans"][0] |= {"display_status": "behind", "activities_left_out": 9, "weight": "1.00"}
    assert [change.field for change in differences(old, new)] == ["weight"]
