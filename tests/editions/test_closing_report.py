"""Annual reports hold the results under schema 4, and the closing report takes every figure from them."""

import copy
import json
import zipfile
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import translation

from editions.closing.content import Content
from editions.document import SCHEMA_4
from editions.models import ClosingReport
from editions.models.closing import CRITERIA
from editions.outputs.reader import Reader
from editions.outputs.tables import tables_of
from editions.public.changes import change_rows
from editions.verifying import faults
from reports.models import PriceIndex
from reports.pages.words import Words
from tests import build
from tests.editions import build_document, build_editions
from tests.editions.test_schema import FOURTH, THIRD
from tests.reports.build_results import BILLION, index, members, survey, visit

pytestmark = pytest.mark.django_db
PDF, WORD = "/en/progress/closing-report.pdf", "/en/progress/closing-report.docx"
JUDGEMENTS = {name: f"داوری {number}" for number, name in enumerate(CRITERIA)}


@pytest.fixture(autouse=True)
def media(shared_media):
    return shared_media


@pytest.fixture(scope="module")
def edition(shared, shared_media):
    made, firms = build_editions.ready_year(), members(10)
    build.funding(made.one, approved=4_321_000, decision=made.decision)
    survey(1402, firms, local_sales=BILLION)
    survey(1403, firms, local_sales=2 * BILLION, staff=12, verdict=["agree"] * 7 + ["neutral"] * 2 + ["disagree"])
    index(1403, 145)
    visit(1403, firms[:6])
    return build_editions.publish(build_editions.frozen(made))


def word_text(response):
    return zipfile.ZipFile(BytesIO(response.content)).read("word/document.xml").decode()


def plain(cell):
    if isinstance(cell, str):
        return cell
    return " ".join(map(plain, cell[1])) if cell[0] in "+j" else cell[-1]


def tables(*documents):
    """Each part's tables as plain rows, by its heading."""
    found, judgements = {}, {name: {"fa": "", "en": ""} for name in CRITERIA}
    with translation.override("en"):
        for block in Content(list(documents), [("0", "1403/1/1")] * len(documents), judgements).blocks():
            if block["kind"] == "heading":
                rows = found[block["text"]] = []
            elif block["kind"] == "table":
                rows += [list(map(plain, row)) for row in (*block["rows"], block["foot"]) if row]
    return found


def test_an_annual_report_holds_and_shows_the_results_under_schema_4(client, edition):
    document = json.loads(edition.document)

    assert (document["schema"], list(FOURTH.iter_errors(document))) == (SCHEMA_4, [])
    assert not THIRD.is_valid(document)
    assert document["results"] == {
        "price_index": {"index": "145.00", "source": {"fa": "مرکز آمار", "en": "SCI"}, "is_sample": False},
        "reach": {"reached": 6, "members": 10},
        "same_firms": {"jobs_added": 20, "local_sales_change": "100.00", "exports_change": None},
        "verdict": [
            {"question": "worthwhile", "firms": 10, "agree": 7, "neutral": None, "disagree": None},
            {"question": "customers", "firms": 10, "agree": None, "neutral": None, "disagree": 7},
        ],
        "is_sample": False,
    }
    page = client.get("/en/progress/1403/editions/1/").text
    assert all(text in page for text in ("Membership is worth our time", "Source of the price index: SCI.", "schema-4"))
    assert client.get("/progress/editions/schema-4.json").json() == FOURTH.schema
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


def test_every_figure_equals_its_annual_report_and_an_older_schema_has_no_data(edition):
    last, first = json.loads(edition.document), build_document.document()
    first["year"]["year"] = 1402
    old, paid = first["firms"]["total"], first["money"]["total"]

    found = tables(first, last)

    assert [row[:3] for row in found["Start and end"]] == [
        ["Firms that answered the annual survey", f"{old['firms']:,}", "10"],
        ["People employed", f"{old['staff']:,}", "120"],
        ["Women", f"{old['women']:,}", "40"],
        ["Local sales at constant prices (rials)", "No data", "No data"],
        ["Local sales at current prices (rials)", f"{old['local_sales']:,}", "20,000,000,000"],
        ["Exports at constant prices (rials)", "No data", "No data"],
        ["Exports at current prices (rials)", f"{old['exports']:,}", "No data"],
        ["Firms reached", "No data", "6"],
        ["People trained", f"{first['trainings']['sums']['trained']:,}", "No data"],
    ]
    assert found["Change in the same firms"] == [
        ["2023/24", *["No data"] * 5],
        ["2024/25", "20", "No data", "+100.0", "No data", "No data"],
    ]
    assert [row[2:5] for row in found["Money (rials) and progress by year"]] == [
        [f"{paid['paid']:,}", f"{paid['approved']:,}", "No data"],
        ["0", "4,321,000", "145"],
        [f"{paid['paid']:,}", f"{paid['approved'] + 4_321_000:,}", ""],
    ]
    assert [row[1:4] for row in found["Money and results by plan"][-2:]] == [
        ["40.0", "4,321,000", "0"],
        ["No data"] * 3,
    ]
    assert found["The cluster’s reach"][1] == ["2024/25", "6", "10", "No data", "10", "120"]
    assert found["Members’ verdict"][0] == ["Membership is worth our time", "10", "7", "hidden", "hidden"]
    readiness = first["handover"]
    assert found["Handover readiness"][0][2:] == [str(readiness["met"]), str(readiness["must_haves"])]


def test_constant_prices_come_from_the_reports_own_indices(edition):
    last = json.loads(edition.document)
    first = copy.deepcopy(last)
    first["year"]["year"], first["results"]["price_index"]["index"] = 1402, "100.00"

    found = tables(first, last)

    assert found["Start and end"][3][1:] == ["29,000,000,000", "20,000,000,000", "−31.0"]
    assert found["Change in the same firms"][1][2] == "+37.9"


def test_the_total_says_that_it_leaves_out_a_year_without_a_budget(edition):
    last = json.loads(edition.document)
    first = copy.deepcopy(last)
    first["year"]["year"], first["money"]["lines"] = 1402, []

    rows = tables(first, last)["Money (rials) and progress by year"]

    assert [[row[0], row[3]] for row in rows] == [
        ["2023/24", "No data"],
        ["2024/25", "4,321,000"],
        ["Years with data", "4,321,000"],
    ]


def test_later_records_do_not_move_it(client, staff, edition):
    client.force_login(staff)
    before = word_text(client.get(WORD))

    PriceIndex.objects.update(value=999)
    visit(1403, members(3))

    assert word_text(client.get(WORD)) == before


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

    ClosingReport.objects.update(is_published=True)

    text = word_text(client.get(WORD))
    assert all(part in text for part in ("Sustainability", "Unclear &lt;b&gt;", edition.sha256))
    assert "not been published" not in text
    assert all(part in text for part in ("issued by staff, without a council vote", edition.decision.number))
    assert PDF in client.get("/en/results/").text
    assert [client.get(path).content[:5] for path in (PDF, PDF.removeprefix("/en"))] == [b"%PDF-"] * 2
