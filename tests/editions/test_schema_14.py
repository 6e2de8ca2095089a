"""What a published report and the live data say of each other: statuses, reasons, the list of years, the Word copy."""

import csv
import io
import json

import jsonschema
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from docx import Document

from actionplans.hooks.public_content import REPORT
from council.models import ProgramYear
from editions.documents.interim.reading import state_document
from editions.domain.differences import differences
from editions.domain.document import SCHEMA_13
from editions.domain.document.schemas import schema_15
from editions.services import freeze_edition
from filing.withholding.services import withhold
from persian.jalali import today
from tests.editions.build_editions import draft, publish, ready_year
from tests.support import build
from tests.support.surfaces import text_at
from tests.support.unverified_year import REPORTED, TODAY, build_year

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
PLANS = "/en/progress/1403/plans/"
REASON = "پیمانکار کار را نیمه‌تمام رها کرد و جایگزین نداشت"
ACTION = "قرارداد جدید در اردیبهشت"


@pytest.fixture
def made():
    return ready_year()


@pytest.fixture
def report(made):
    edition = draft(made)
    edition.notes.update(reason=REASON, corrective_action=ACTION)
    return freeze_edition(edition=edition, by=made.facilitator)


def read_document():
    return json.loads(json.dumps(state_document(ProgramYear.objects.get(), today())))


def api_statuses(client):
    return [row["status"] for row in client.get("/api/v1/progress?year=1403").json()["rows"] if row["plan"]]


@pytest.mark.parametrize(("verified", "has_status"), [((), False), (REPORTED, True)])
def test_status_needs_a_verdict(client, time_machine, verified, has_status):
    time_machine.move_to(TODAY)
    build_year(verified=verified)
    document = read_document()
    reported = [plan for plan in document["plans"] if plan["reported"]]

    assert {plan["status"] is not None for plan in reported} == {has_status}
    assert api_statuses(client) == [plan["status"] for plan in document["plans"]]
    assert sum(document["progress"]["plans_by_status"].values()) == len(list(filter(None, api_statuses(client))))


def test_closed_year_agrees_with_its_csv(client, report):
    rows = csv.DictReader(io.StringIO(client.get("/en/progress/1403/report.csv").content.decode("utf-8-sig")))
    document = json.loads(report.document)

    jsonschema.validate(document, schema_15())
    assert {row["Status"] for row in rows} == {""}
    assert api_statuses(client) == [None, None]
    assert [plan["status"] for plan in document["plans"]] == [None, None]


def test_null_status_is_no_correction(report):
    new = json.loads(report.document)
    old = json.loads(report.document) | {"schema": SCHEMA_13}
    del old["trainings"]["firms_is_minimum"]
    old["progress"]["plans_by_status"] = {"behind": 2}
    for plan in old["plans"]:
        plan["status"] = "behind"

    assert differences(old, new) == []


def test_list_of_years_names_no_report(client, report):
    publish(report)

    assert "Final annual report" not in client.get("/en/progress/").text


def test_published_reasons_reach_the_list(client, report):
    assert REASON not in client.get(PLANS).text

    publish(report)

    text = text_at(client, PLANS)
    assert text.count(REASON) == 2
    assert text.count(ACTION) == 2
    assert "No reason was recorded" not in text


def test_earlier_day_lacks_later_reasons(client, report):
    publish(report)

    text = client.get(f"{PLANS}?as_of=1403-12-20").text

    assert "What fell behind and why" in text
    assert REASON not in text


def test_withheld_words_leave_the_list(client, made, supervisor):
    entry = build.entry(made.one.activities.first(), 10, made.year.start, obstacle=REASON)
    build.verification(entry, percent=10)
    edition = draft(made)
    edition.notes.update(reason=f"{REASON}.", corrective_action=ACTION)
    publish(freeze_edition(edition=edition, by=made.facilitator))

    withhold(content=REPORT, row=entry, reason="Names a person", by=supervisor)

    text = client.get(PLANS).text
    assert REASON not in text
    assert ACTION in text


@pytest.mark.parametrize("is_edited", [False, True])
def test_check_page_knows_the_word_copy(client, report, is_edited):
    publish(report)
    content = client.get("/progress/1403/editions/1/report.docx").content
    if is_edited:
        copy = Document(io.BytesIO(content))
        copy.add_paragraph("Signed")
        copy.save(out := io.BytesIO())
        content = out.getvalue()

    text = client.post("/en/progress/check/", {"file": SimpleUploadedFile("report.docx", content)}).text

    assert "editable Word copy of “Year 2024/25" in text
    assert "its contents have not been checked" in text
    assert 'href="/en/progress/1403/editions/1/' in text
