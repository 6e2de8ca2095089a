"""Annual schema 13: an unknown number of firms, and the ranking of plans in a partly verified year."""

import datetime as dt
import json

import jsonschema
import pytest

from council.models import ProgramYear
from editions.documents.interim.reading import state_document
from editions.domain.differences import differences
from editions.domain.document import SCHEMA_12, SCHEMA_13
from editions.domain.document.schemas import schema_12, schema_13, schema_15
from persian.jalali import today
from tests.members import build_firms
from tests.support import build
from tests.support.report_outputs import annual_output, closing_output, stored_report
from tests.support.surfaces import publish_report
from tests.support.unverified_year import HALF, REPORTED, TODAY, build_year
from tests.trainings import build_trainings
from tests.trainings.certifying import ended_course, taught

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
LATER = HALF + dt.timedelta(days=10)


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to(TODAY)


@pytest.fixture
def course():
    """An ended course of a running year, with nobody on its list."""
    build.cluster()
    return ended_course(plan=build_year()["Courses"])


@pytest.fixture
def names_only(course):
    taught(course)
    return read_document()


def read_document():
    return json.loads(json.dumps(state_document(ProgramYear.objects.get(), today())))


def firm_counts(document):
    return [document["trainings"]["sums"]["firms_taught"], *(row["firms"] for row in document["trainings"]["courses"])]


def achieved(document):
    """The summary's sentence about the plans that got furthest, and the table after it."""
    blocks = annual_output("blocks", document, "en")
    place = next(place for place, block in enumerate(blocks) if block.get("text") == "What was achieved")
    return str(blocks[place + 1 : place + 3])


def report_again(plan, percent, **fields):
    build.entry(plan.activities.get(), percent, LATER, **fields)


def test_published_report_fits_its_schema(client, facilitator, names_only):
    publish_report(facilitator)

    snapshot = json.loads(client.get("/progress/1403/editions/1/snapshot.json").getvalue())

    jsonschema.validate(snapshot, schema_15())
    assert firm_counts(snapshot) == [None, None]
    assert client.get("/progress/editions/schema-13.json").json() == schema_13()


def test_schema_12_keeps_whole_counts():
    assert schema_12()["$defs"]["course"]["properties"]["firms"]["type"] == "integer"


def test_nobody_trained_is_zero_firms(course):
    assert firm_counts(read_document()) == [0, 0]


def test_year_counts_the_recorded_firms(course):
    taught(course)
    build_trainings.enrolment(ended_course(days=(-3,)), state="completed", firm=build_firms.firm())

    assert firm_counts(read_document()) == [1, None, 1]


def test_page_says_not_recorded(names_only):
    text = " ".join(annual_output("page", names_only, "en")["words"])

    assert "Firms reached by courses not recorded" in text
    assert "1 October 2024 1 1 0 not recorded" in text


def test_printed_report_says_not_recorded(names_only):
    rows = [row for block in annual_output("blocks", names_only, "en") for row in block.get("rows", [])]
    course_row = next(row for row in rows if "Programming in Python" in str(row))

    assert ["Firms reached by courses", ["m", "not recorded"]] in rows
    assert course_row[-1] == ["m", "not recorded"]


def test_workbook_says_not_recorded(names_only):
    sheets = annual_output("xlsx", names_only, "en")
    head, row = sheets["Courses"]

    assert row[head.index("Firms")] == "not recorded"
    assert "'Firms reached by courses', 'not recorded'" in str(sheets)


def test_unknown_firms_are_no_correction(names_only):
    old = json.loads(json.dumps(names_only)) | {"schema": SCHEMA_12}
    old["trainings"]["sums"]["firms_taught"] = 0
    old["trainings"]["courses"][0]["firms"] = 0

    assert differences(old, names_only) == []


def test_added_firms_are_a_correction(course, names_only):
    course.enrolments.update(firm=build_firms.firm())

    changes = [change for change in differences(names_only, read_document()) if change.section == "trainings"]

    assert [(change.old, change.new) for change in changes] == [(None, 1), (None, 1)]


def test_ranking_admits_unverified_plans():
    build_year(verified=["Courses"])

    assert "Among the plans with verified progress, these got furthest:" in achieved(read_document())


def test_verified_ranking_needs_no_caveat():
    build_year(verified=REPORTED)

    assert "These plans got furthest:" in achieved(read_document())


def test_ranking_admits_waiting_reports():
    report_again(build_year(verified=REPORTED)["Website"], 100)

    assert "By verified progress, these plans got furthest:" in achieved(read_document())


def test_verified_zero_hides_no_plan():
    plans = build_year(verified=["Fair"], reported=REPORTED | {"Fair": 0})
    report_again(plans["Fair"], 90)

    text = achieved(read_document())

    assert "according to their progress reports" in text
    assert text.index("Survey") < text.index("Fair") < text.index("Courses")


def test_ranking_respects_the_supervisors_cut():
    plans = build_year(verified=["Fair"], reported=REPORTED | {"Fair": 0})
    report_again(plans["Fair"], 30)
    document = read_document()
    document["plans"][0]["reported"] = "90.0000"  # as if another activity's report had been cut to 0

    text = achieved(document)

    assert text.index("Courses") < text.index("Fair")


def test_schema_12_keeps_its_ranking():
    plans = build_year(verified=["Fair"], reported=REPORTED | {"Fair": 0})
    report_again(plans["Fair"], 90)

    assert "Fair" not in achieved(read_document() | {"schema": SCHEMA_12})


def test_plan_cut_to_zero_is_unranked():
    report_again(build_year()["Fair"], 90, verified=0)

    assert "Fair" not in achieved(read_document())


def test_closing_report_ignores_the_schema():
    stored = stored_report("cea581a6", "partly-verified")
    document = stored["document"] | {"schema": SCHEMA_13}
    document["trainings"]["sums"]["firms_taught"] = None
    document["trainings"]["courses"][0]["firms"] = None

    assert closing_output(document, stored["closing"], "en") == stored["en"]["closing"]


def test_closing_report_mixes_both_schemas():
    stored = stored_report("7cdbb238", "four-years")
    document = stored["document"] | {"schema": SCHEMA_13}

    assert closing_output(document, stored["closing"], "en", stored["earlier"]) == stored["en"]["closing"]
