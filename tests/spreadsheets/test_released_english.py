"""English exports keep the headings and labels that were released, whatever the pages call them."""

import csv
import datetime as dt
import json
from io import StringIO
from pathlib import Path
from types import SimpleNamespace

import pytest

from actionplans.importing import columns as plan_columns
from actionplans.importing import payment_columns, readings
from actionplans.models import Activity
from council.importing import seats
from council.importing.exports import decisions_csv
from council.models import Seat
from editions.documents.outputs.listing import header
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.tables import tables_of
from editions.domain.labels import LABELS
from market.importing import purchases as tenders
from market.models import ProcurementCase
from market.views.cases.public import TITLES
from members.importing import columns as firm_columns
from members.importing.kinds import Choice
from members.models import Firm
from members.views.directory.views import heads
from reports.documents.exports import money_csv_response
from spreadsheets.export.labels import RELEASED_LABELS, export_label
from spreadsheets.importing.rows import words_of
from spreadsheets.reading.columns import head_key
from tests.editions.build_document import document
from trainings.importing import columns as people_columns
from trainings.models import Enrolment

pytestmark = pytest.mark.usefixtures("english")
RELEASED = json.loads((Path(__file__).parent.parent / "data" / "export_english.json").read_text(encoding="utf-8"))
CHOICES = (
    Activity.Profile,
    Enrolment.Door,
    Enrolment.State,
    Firm.LegalKind,
    Firm.State,
    ProcurementCase.Supply,
    ProcurementCase.Winner,
)


def first_row(response):
    return next(csv.reader(StringIO(response.content.decode("utf-8-sig"))))


def headings():
    imports = {
        "firms": firm_columns.ALL,
        "payments": payment_columns.COLUMNS,
        "people": people_columns.COLUMNS,
        "readings": readings.COLUMNS,
        "seats": seats.COLUMNS,
        "tenders": tenders.COLUMNS,
        **{f"plans/{kind.name}": kind.columns for kind in plan_columns.KINDS},
    }
    sheets = {f"annual report/{table.name}": table.columns for table in tables_of(Reader(document(), "en"), [])}
    return {name: [str(column.title) for column in columns] for name, columns in (imports | sheets).items()} | {
        "annual report": header(),
        "decisions": first_row(decisions_csv([])),
        "directory": heads(),
        "money": first_row(money_csv_response(SimpleNamespace(year=1403), [], dt.date(2024, 9, 21))),
    }


def labels():
    others = {"case_tables": TITLES, "seat": dict(Seat.Role.choices)}
    return LABELS | others | {choices.__qualname__: dict(choices.choices) for choices in CHOICES}


@pytest.mark.parametrize("name", RELEASED["headings"])
def test_released_headings_keep_their_wording_and_order(name):
    released = RELEASED["headings"][name]

    assert [title for title in headings()[name] if title in released] == released


@pytest.mark.parametrize("name", RELEASED["labels"])
def test_labels_are_exported_as_released(name):
    released = RELEASED["labels"][name]

    assert {value: export_label(labels()[name][value]) for value in released} == released


def test_every_listed_label_is_still_in_use():
    assert RELEASED_LABELS.keys() <= {str(label) for group in labels().values() for label in group.values()}


def test_the_annual_report_workbook_has_the_released_status():
    behind = document()
    behind["plans"][0]["status"] = "behind"

    cells = [cell for table in tables_of(Reader(behind, "en"), []) for row in table.rows for cell in row]

    assert "Behind plan" in cells
    assert "Behind schedule" not in cells


def test_the_firm_export_writes_the_released_label():
    assert Choice(Firm.State.choices).write(Firm.State.APPLIED) == "waiting for review"


@pytest.mark.parametrize("text", ["waiting for review", "awaiting review"])
def test_imports_accept_the_released_and_the_current_label(text):
    assert Choice(Firm.State.choices).read(text) == Firm.State.APPLIED
    assert words_of(Firm.State.choices)[head_key(text)] == Firm.State.APPLIED
