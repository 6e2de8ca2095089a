"""Annual reports hold the results, and publishing the closing report fixes its years, index and text."""

import copy
import json
import zipfile
from io import BytesIO

import pytest
from django.db import DatabaseError, transaction
from django.urls import reverse
from django.utils import translation

from council.models import Cluster
from editions.documents.closing.content import Content
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.report import parts
from editions.documents.outputs.report.summary import summary
from editions.documents.outputs.tables import tables_of
from editions.domain.closing.document import closing_document
from editions.domain.document import SCHEMA_15
from editions.domain.document.schemas import schema_id
from editions.domain.result_lines import figure_lines
from editions.models import ClosingReport, ClosingVersion
from editions.models.closing import CRITERIA
from editions.services import publish_closing_report
from editions.services.verifying import faults
from editions.views.public.changes import change_rows
from filing.data_checks import open_findings
from ops.loading.editions.loading import remove_sample
from persian.jalali import format_day, today
from reports.domain.wording.words import Words
from reports.models import PriceIndex
from tests.editions import build_editions
from tests.editions.read_outputs import in_order
from tests.editions.rows import published
from tests.editions.test_schema import FOURTH, LATEST
from tests.reports.build_results import BILLION, index, members, survey, visit
from tests.support import build

pytestmark = pytest.mark.django_db
PDF, WORD = "/en/progress/closing-report.pdf", "/en/progress/closing-report.docx"
JUDGEMENTS = {name: f"داوری {number}" for number, name in enumerate(CRITERIA)}


@pytest.fixture(autouse=True)
def media(shared_media):
    return shared_media


@pytest.fixture(scope="module")
def edition(shared, shared_media):
    made, firms = build_editions.ready_year(), members(10)
    build.payment(build.funding(made.one, approved=4_321_000, decision=made.decision), 1_234_000)
    survey(1402, firms, local_sales=BILLION)
    survey(1403, firms, local_sales=2 * BILLION, staff=12, verdict=["agree"] * 7 + ["neutral"] * 2 + ["disagree"])
    index(1402, 100)
    index(1403, 145)
    visit(1403, firms[:6])
    return build_editions.publish(build_editions.frozen(made))


def word_text(response):
    return zipfile.ZipFile(BytesIO(response.content)).read("word/document.xml").decode()


def publish(**fields):
    ClosingReport.objects.create(**JUDGEMENTS, **fields)
    return publish_closing_report(by=None)


def save(client, **changes):
    path = "/en/admin/editions/closingreport/1/change/"
    hidden = {field.name: field.value() or "" for field in client.get(path).context["adminform"].form.hidden_fields()}
    assert client.post(path, hidden | JUDGEMENTS | {"is_published": "on"} | changes).status_code == 302


def plain(cell):
    if isinstance(cell, str):
        return cell
    return " ".join(map(plain, cell[1])) if cell[0] in "+j" else cell[-1]


def tables(*documents):
    """Each part's tables as plain rows, by its heading."""
    found, stored = {}, closing_document(ClosingReport())
    stored["reports"] *= len(documents)
    with translation.override("en"):
        for block in Content(list(documents), stored).blocks():
            if block["kind"] == "heading":
                rows = found[block["text"]] = []
            elif block["kind"] == "table":
                rows += [list(map(plain, row)) for row in (*block["rows"], block["foot"]) if row]
    return found


def test_an_annual_report_holds_and_shows_the_results(client, edition):
    document = json.loads(edition.document)

    assert (document["schema"], list(LATEST.iter_errors(document))) == (SCHEMA_15, [])
    assert not FOURTH.is_valid(document)
    assert document["results"] == {
        "price_index": {"index": "145.00", "source": {"fa": "مرکز آمار", "en": "SCI"}, "is_sample": False},
        "reach": {"reached": 6, "members": 10, "reached_is_minimum": False},
        "same_firms": {"jobs_added": 20, "local_sales_change": "100.00", "exports_change": None},
        "verdict": [
            {"question": "worthwhile", "firms": 10, "agree": 7, "neutral": 2, "disagree": 1},
            {"question": "customers", "firms": 10, "agree": 1, "neutral": 2, "disagree": 7},
        ],
        "is_sample": False,
    }
    page = client.get("/en/progress/1403/editions/1/").text
    assert all(
        text in page for text in ("Membership is worth our time", "Source of the price index: SCI.", "schema-15")
    )
    assert client.get("/progress/editions/schema-15.json").json() == LATEST.schema
    with translation.override("en"):
        assert {"Results for firms", "Members’ verdict"} < {one.name for one in tables_of(Reader(document, "en"), [])}
    assert [fault for fault in faults() if "document" in fault] == []


def test_the_differences_from_a_report_without_results_have_words(edition, caplog):
    new = json.loads(edition.document)
    old = {key: value for key, value in new.items() if key != "results"}

    with translation.override("en"):
        rows = [(str(row["what"]), str(row["figure"]), str(row["new"])) for row in change_rows(old, new, Words())]

    assert {("Results for firms", "Firms reached", "6"), ("Membership is worth our time", "", "10")} < set(rows)
    assert "No words" not in caplog.text


def test_the_tables_give_rounded_amounts_and_leave_out_empty_columns(edition):
    found = tables(json.loads(edition.document))

    assert [row[:2] + row[4:] for row in found["Firms and jobs"]] == [
        ["2023/24", "10 (100%)", "14.5", "10"],
        ["2024/25", "10 (100%)", "20", "20"],
    ]
    assert found["Yearly change in the same firms"] == [["2024/25", "20", "+37.9", "+100.0"]]
    assert found["Money and progress by year"][0][2:5] == ["1.23", "4.32", "145"]
    assert [row[1:4] for row in found["Money and results by plan"]] == [["40.0", "4.32", "1.23"], ["No data"] * 3]
    assert found["The cluster’s reach"][1] == ["2024/25", "6", "10"]
    assert found["Members’ verdict"][0] == ["Membership is worth our time", "10", "7", "2", "1"]


@pytest.mark.parametrize(("schema", "closing_format", "is_released"), [(5, 1, True), (6, 2, False)])
def test_only_released_reports_compare_totals(edition, schema, closing_format, is_released):
    document, stored = json.loads(edition.document), closing_document(ClosingReport()) | {"format": closing_format}
    document["schema"] = schema_id(schema)

    for language, released in (("en", "Reported jobs rose"), ("fa", "های یکسان")):
        with translation.override(language):
            assert (released in str([*Content([document], stored).blocks()])) == is_released
            assert (released in str([*summary(Reader(document, language)), figure_lines(document)])) == is_released


def test_report_says_that_the_survey_was_open(edition):
    document = json.loads(edition.document)
    document["firms"] |= {"closed_on": None, "total": None}

    with translation.override("en"):
        assert "was still open" in str([*parts.firms(Reader(document, "en"))])


def test_after_a_change_of_base_it_still_says_what_the_results_page_says(client, edition):
    for year, value in ((1402, 20), (1403, 29)):
        PriceIndex.objects.filter(year__year=year).update(value=value)
    publish()

    finding = "local sales rose 38% in real terms"
    assert finding in client.get("/en/results/").text
    assert finding in word_text(client.get(WORD))
    assert tables(json.loads(edition.document))["Money and progress by year"][0][4] == "29"


def test_the_total_says_that_it_leaves_out_a_year_without_a_budget(edition):
    last = json.loads(edition.document)
    first = copy.deepcopy(last)
    first["year"]["year"], first["money"]["lines"] = 1402, []

    rows = tables(first, last)["Money and progress by year"]

    assert [[row[0], row[3]] for row in rows] == [
        ["2023/24", "No data"],
        ["2024/25", "4.32"],
        ["Years with data", "4.32"],
    ]


def test_nothing_moves_a_published_version_and_a_change_is_a_new_one(client, staff, edition):
    publish()
    first = word_text(client.get(WORD))
    assert f"Version 1; {format_day(today(), language='en')}" in first
    assert open_findings("closing-report") == []
    client.force_login(staff)

    PriceIndex.objects.update(value=999)
    Cluster.objects.update(years=4)
    published(build.year(1404), 2, edition.decision)
    save(client, impact_en="Second thoughts")

    assert word_text(client.get(WORD)) == first
    assert "Second thoughts" in word_text(client.get(WORD, {"version": "draft"}))
    assert len(open_findings("closing-report")) == 1

    for _twice in range(2):
        save(client, impact_en="Second thoughts", new_version="on")
    client.logout()

    second = word_text(client.get(WORD))
    assert all(text in second for text in ("2023/24 to 2025/26; Version 2", "Second thoughts"))
    assert word_text(client.get(WORD, {"version": "1"})) == first
    assert {client.get(WORD, {"version": asked}).status_code for asked in ("draft", "3", "x", "9" * 30)} == {404}
    ClosingReport.objects.update(is_published=False)
    assert client.get(WORD, {"version": "1"}).status_code == 404


@pytest.mark.engines
def test_the_database_refuses_to_change_a_version(edition):
    version = publish()

    with pytest.raises(DatabaseError), transaction.atomic():
        version.save()


def test_the_networks_own_years_are_left_out(edition):
    Cluster.objects.update(handed_over_on=edition.year.end)
    published(build.year(1404), 2, edition.decision)

    assert [row["sha256"] for row in publish().document["reports"]] == [edition.sha256]


def test_a_report_that_an_earlier_release_published_stays_and_is_listed_for_review(client, staff, edition):
    ClosingReport.objects.create(is_published=True, **JUDGEMENTS)
    assert client.get(PDF).status_code == 200
    assert [finding.key for finding in open_findings("closing-report")] == ["undated"]

    client.force_login(staff)
    save(client)

    assert (ClosingVersion.objects.count(), open_findings("closing-report")) == (1, [])


def test_removing_the_sample_unpublishes_a_report_that_used_it(edition):
    PriceIndex.objects.update(is_sample=True)
    publish()

    remove_sample()

    assert (ClosingVersion.objects.count(), ClosingReport.objects.get().is_published) == (0, False)


def test_it_is_a_draft_for_staff_until_all_six_judgements_are_written_and_published(client, staff, edition):
    add = reverse("admin:editions_closingreport_add")
    client.force_login(staff)
    assert "Not written yet" in word_text(client.get(WORD))
    refused = client.post(add, JUDGEMENTS | {"impact": "", "is_published": "on"})
    assert list(refused.context["adminform"].form.errors) == ["impact"]
    assert client.post(add, JUDGEMENTS | {"impact_en": "Unclear <b>"}).status_code == 302
    assert "This report has not been published." in word_text(client.get(WORD))
    client.logout()
    assert (client.get(PDF).status_code, client.get(WORD).status_code) == (404, 404)
    assert PDF not in client.get("/en/results/").text

    publish_closing_report(by=staff)

    text = word_text(client.get(WORD))
    assert all(part in text for part in ("Sustainability", "Unclear &lt;b&gt;", edition.sha256))
    assert "not been published" not in text
    assert in_order(text, ["Summary", "Evaluation", "Signature and stamp", "without a council vote"]) is None
    assert all(part in text for part in ("issued by staff, without a council vote", edition.decision.number))
    assert PDF in client.get("/en/results/").text
    assert [client.get(path).content[:5] for path in (PDF, PDF.removeprefix("/en"))] == [b"%PDF-"] * 2
