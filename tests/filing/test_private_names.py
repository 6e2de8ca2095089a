"""No visitor sees the name of a private file."""

import datetime as dt
import io

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from actionplans.models import Evidence
from filing.uploads import keep_file
from handover.models import Assessment, AssessmentEvidence, Criterion
from tests.market import build_findings
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
NAME = "Kazemi receipt.txt"
HISTORY = "/en/progress/1403/plans/1/history/"
DAY = dt.date(2024, 8, 21)
CAPTIONS = pytest.mark.parametrize(
    ("caption", "is_public", "is_shown"),
    [(NAME, False, False), (NAME, True, True), ("Rent of the hall", False, True)],
    ids=["private name", "public name", "typed"],
)


@pytest.fixture
def plan():
    return build_findings.approved_plan(1)


@pytest.fixture
def file():
    return keep_file(b"Paid", NAME, "text/plain", by=None)


@pytest.fixture
def attach(file, caption, is_public):
    def create(model, **owner):
        model.objects.create(file=file, caption=caption, is_public=is_public, added_by=build.user(), **owner)

    return create


@CAPTIONS
def test_caption_in_plan_history(client, plan, attach, caption, is_shown):
    attach(Evidence, entry=build.entry(plan.activities.get()))
    attach(Evidence, reading=build.reading(plan.indicators.get(), 3))
    assert (caption in client.get(HISTORY).text) == is_shown


@CAPTIONS
def test_caption_in_status_workbook(client, plan, attach, caption, is_shown):
    attach(Evidence, entry=build.entry(plan.activities.get()))
    book = load_workbook(io.BytesIO(client.get("/en/progress/1403/state.xlsx").content))
    cells = [cell for sheet in book for row in sheet.values for cell in row]
    assert (caption in cells) == is_shown


@CAPTIONS
def test_caption_on_closed_finding(client, plan, attach, caption, is_shown):
    finding, reading = build_findings.closed(plan)
    attach(Evidence, reading=reading)
    assert (caption in client.get(reverse("market:finding_detail", args=[finding.number])).text) == is_shown


@CAPTIONS
def test_caption_on_handover_page(client, plan, attach, caption, is_shown):
    criterion = Criterion.objects.create(order=1, key="board", text="Board", weight=100)
    assessment = Assessment.objects.create(criterion=criterion, as_of=DAY, score=2, note="Seen", by=build.user())
    attach(AssessmentEvidence, assessment=assessment)
    assert (caption in client.get("/en/handover/").text) == is_shown


@pytest.mark.parametrize("is_public", [False, True])
def test_name_of_visit_file(client, plan, file, is_public):
    build.visit([plan], file=file, is_file_public=is_public)
    assert (NAME in client.get(HISTORY).text) == is_public


def test_staff_still_see_the_name(staff_client, staff, plan, file):
    Evidence.objects.create(entry=build.entry(plan.activities.get()), file=file, caption=NAME, added_by=staff)
    assert NAME in staff_client.get(HISTORY).text
