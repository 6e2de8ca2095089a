"""What the status report, annual schema 12 and closing format 7 print of progress that nobody verified."""

import csv
import json

import jsonschema
import pytest
from django.utils import translation

from actionplans.domain.progress.figures import default_day
from actionplans.models import ActionPlan
from council.models import ProgramYear
from editions.documents.interim.files import state_data
from editions.documents.interim.reading import state_document
from editions.domain.differences import differences
from editions.domain.document import SCHEMA_11
from editions.domain.document.schemas import schema_12, schema_15
from tests.support.report_outputs import annual_output, closing_output, page_markup, stored_report
from tests.support.surfaces import publish_report, text_at
from tests.support.unverified_year import HALF, TODAY, build_year

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
CAVEAT = "Reported,\nnot verified"


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to(TODAY)


def read_document():
    year = ProgramYear.objects.get()
    document = state_document(year, default_day(year))
    return json.loads(json.dumps(document))


@pytest.fixture
def document():
    build_year()
    return read_document()


def as_schema_11(document):
    old = json.loads(json.dumps(document)) | {"schema": SCHEMA_11}
    for row in (old["progress"], *old["plans"]):
        del row["headline"]["is_late"]
        del row["headline"]["lacks_final_report"]
    return old


def plain(cell):
    if not isinstance(cell, list):
        return cell
    kind, *content = cell
    if kind == "bar":
        return content
    return " ".join(map(plain, content[0])) if kind in ("+", "j") else content[-1]


def tables(blocks):
    return [block for block in blocks if block.get("kind") == "table"]


def lines(table):
    return [[plain(cell) for cell in row] for row in (table["head"], *table["rows"], table["foot"]) if row]


def plan_table(blocks):
    return lines(next(table for table in tables(blocks) if "Progress bar" in table["head"]))


def test_document_fits_its_schema(client, facilitator):
    build_year(verified=["Fair"])
    publish_report(facilitator)

    snapshot = json.loads(client.get("/progress/1403/editions/1/snapshot.json").getvalue())

    jsonschema.validate(snapshot, schema_15())
    assert client.get("/progress/editions/schema-12.json").json() == schema_12()
    assert [plan["headline"]["is_late"] for plan in snapshot["plans"]] == [False, True, True, False]


def test_document_stores_the_pages_expected_figure(document):
    activities = [row for plan in document["plans"] for row in plan["activities"]]

    assert {float(row["expected"]) for row in (document["progress"], *document["plans"], *activities)} == {50}


def test_stopped_unverified_plan_has_no_variance():
    plan = build_year()["Fair"]
    ActionPlan.objects.filter(pk=plan.pk).update(state="stopped", stopped_by=plan.approved_by, stopped_on=HALF)

    _year, row, *_others = csv.DictReader(annual_output("csv", read_document(), "en"))

    assert row["Status"] == "Stopped"
    assert row["Variance in points"] == ""


def test_status_report_gives_progress_and_money(document):
    money = ["Approved\n(million rials)", "Paid\n(million rials)"]

    assert plan_table(state_data(document)["blocks"]) == [
        ["#", "Action plan", "Progress bar", CAVEAT, "Expected", *money],
        ["1", "Fair", [50, 48, 0], "48.0%", "50.0%", "", ""],
        ["2", "Courses 15.0 points behind", [50, 35, 0], "35.0%", "50.0%", "", ""],
        ["3", "Website 30.0 points behind", [50, 20, 0], "20.0%", "50.0%", "8", "3"],
        ["4", "Survey", [-1, 100, 0], "100%", "", "", ""],
        ["", "Year", [50, 50.75, 0], "50.8%", "50.0%", "8", "3"],
    ]


def test_status_report_names_unexplained_delays(document):
    words = [plain(block["text"]) for block in state_data(document)["blocks"] if block["kind"] == "words"]

    assert "No reason was recorded for 1 plan. 2. Courses" in words


def test_status_report_cuts_between_sentences(document):
    sentence = "The fair now ends on 20 January instead of 22 October."
    document["decisions"] = [document["decisions"][0] | {"text": {"fa": "مصوبه", "en": f"{sentence} " * 9}}] * 6

    decision = lines(tables(state_data(document)["blocks"])[-1])[1]

    assert decision[-1] == f"{sentence} {sentence} …"


def test_unapproved_year_gives_the_caveat_once():
    build_year()
    ProgramYear.objects.update(state="planning", approved_on=None)

    data = state_data(read_document())

    assert data["headline"][0].endswith("Reported by the secretariat, not verified. Last report 18 September 2024.")
    assert [row[1] for row in plan_table(data["blocks"])[1:3]] == ["Fair", "Courses 15.0 points behind"]


def test_closed_year_marks_missing_final_reports(time_machine):
    build_year()
    time_machine.move_to("2025-04-10T09:00Z")
    ProgramYear.objects.update(state="closed")

    cover, *blocks = annual_output("blocks", read_document(), "en")

    assert cover["summary"].endswith("4 action plans: 1 reported as finished, 3 with no final report.")
    assert [row[1] for row in plan_table(blocks)[3:5]] == ["Website No final report", "Survey"]


def test_annual_report_has_reported_columns(document):
    head, _fair, _courses, website, *_others = plan_table(annual_output("blocks", document, "en"))

    assert head == ["#", "Action plan", "Weight", "Progress bar", CAVEAT, "Expected"]
    assert website == ["3", "Website 30.0 points behind", "25", [50, 20, 0], "20.0%", "50.0%"]


def test_caveat_is_on_cover_and_headings(document):
    cover, *blocks = annual_output("blocks", document, "en")
    rows = [block["rows"] for block in blocks if block["kind"] in ("table", "facts")]

    assert str(cover).count("not verified") == 1
    assert "not verified" not in str(rows).lower()
    assert [table["head"] for table in tables(blocks) if "Reported" in table["head"]] == []


def test_timeline_is_filled_as_reported(document):
    (timeline,) = (block for block in annual_output("blocks", document, "en") if block.get("kind") == "bars")

    assert [round(100 * row["done_width"] / row["width"]) for row in timeline["rows"]] == [48, 35, 20, 100]
    assert timeline["reported_legend"] == "Reported share, not verified"


def test_summary_cuts_between_words(document):
    document["plans"][2]["title"]["en"] = "Website " * 12

    summary = lines(tables(annual_output("blocks", document, "en"))[0])

    assert summary[-1][0] == "3. " + " ".join(["Website"] * 10) + "…"


def test_verified_year_marks_unverified_plans():
    build_year(verified=["Fair"])

    head, fair, _courses, website, *_others = plan_table(annual_output("blocks", read_document(), "en"))

    assert head[4:] == ["Done", "Including unverified", "Expected"]
    assert fair[1:] == ["Fair On track", "25", [50, 0, 48], "48.0%", "", "50.0%"]
    assert website[1] == "Website Not verified 30.0 points behind Last report 18 September 2024."
    assert website[3:] == [[50, 20, 0], "", "20.0%", "50.0%"]


def test_page_gives_the_caveat_once(document):
    page = annual_output("page", document, "en")
    text = " ".join(page["words"])

    assert text.removesuffix("4 reports were not verified.").lower().count("not verified") == 1
    assert "not yet verified" not in text
    assert "3. Website 30.0 points behind 20.0% reported, 50.0% expected" in text
    with translation.override("en"):
        assert page_markup(document).count('<svg class="meter') == 5


def test_new_measure_is_no_change_of_figures(document):
    old = as_schema_11(document)
    for row in (old["progress"], old["plans"][0], old["plans"][0]["activities"][0]):
        row["expected"] = "28.8462"

    assert differences(old, document) == []
    assert len(differences(document, old)) == 3


def test_verified_plans_still_list_changes():
    build_year(verified=["Fair"])
    document = read_document()
    old = as_schema_11(document)
    old["plans"][0]["expected"] = "28.8462"

    assert [change.path for change in differences(old, document)] == [("plans", "1403/1", "expected")]


@pytest.mark.long
def test_closing_report_gives_the_expected_figure(client, facilitator):
    build_year()
    publish_report(facilitator)
    client.force_login(facilitator)

    text = text_at(client, "/en/progress/closing-report.docx")

    assert "50.8% reported by the secretariat, not verified; 50.0% expected" in text
    assert "30.0 points behind" in text
    assert "Including unverified" not in text


def test_closing_report_charts_earlier_reports():
    stored = stored_report("f92ed8ed", "unpaid")

    blocks = closing_output(stored["document"], stored["closing"] | {"format": 7}, "en")

    charts = [block["chart"]["title"] for block in blocks if block["kind"] == "finding"]
    by_plan = next(table for table in tables(blocks) if table["head"][0] == "Action plan")
    assert "Reported, not verified (%)" in charts
    assert by_plan["head"][1] == "Reported, not verified (%)"
    assert "not verified" not in str(by_plan["rows"]).lower()
