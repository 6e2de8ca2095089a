"""What the desk exports of firms it can import again: the same portal stays as it is, an empty one gets everything.

(The whole way; single mistakes and files of somebody's own are in ``test_import_firms``.)
"""

import csv
import io

import pytest
from django.core.files.storage import default_storage
from openpyxl import load_workbook

from members.importing.checking import check_file
from members.importing.columns import COLUMNS, GIVEN_ONLY, LISTS, FirmColumns
from members.importing.firms import texts
from members.models import DirectoryEntry, Firm, FirmReview, ImportJob
from members.services import exports, imports
from tests.members import build_firms
from tests.members.build_sheets import csv_bytes, upload

pytestmark = pytest.mark.django_db
# As somebody would try it; what is kept of it stands beside it: no tab, no break, no joiner that joins nothing.
HOSTILE = {
    "=1+1": "=1+1",
    "+x": "+x",
    "-x": "-x",
    "@x": "@x",
    "\t=2": "=2",
    "\r=3": "=3",
    "\u200c=4\u200c": "=4",
    "＝1": "＝1",
    "＋x": "＋x",
    "'=1": "'=1",
    "'نام": "'نام",
    "۱۲۳": "۱۲۳",
    "می‌روم": "می‌روم",
    'a"b;c,d\u061c': 'a"b;c,d',
    "0012": "0012",
}
FACTS = [name for name in COLUMNS if name not in (*GIVEN_ONLY, *LISTS)]


@pytest.fixture
def firms():
    """Companies with every column filled and a hostile name, and a guild unit."""
    sections = [build_firms.section(1, "نرم‌افزار"), build_firms.section(2, "نرم؛ سخت")]
    capabilities = [build_firms.capability(key, "هم‌نام") for key in ("web", "app")]
    for text in HOSTILE:
        build_firms.firm(
            text, sections=sections, capabilities=capabilities, about=f"{text}\nسطر دوم", city=text, founded=1390,
            address=text, postal_code="6134567891", contact_person=text, contact_email="a@example.org",
            contact_phone="09161112233", website="https://example.org/?a=1", shows_city=False,
        )  # fmt: skip
    build_firms.firm(
        "صنفی", legal_kind="guild", licence_number="00123", guild="=اتحادیه", is_listed=False, contact_phone="0613222"
    )
    return {firm.tracking_code: firm for firm in Firm.objects.all()}


def test_english_export_has_no_persian_values(english):
    sections = [build_firms.section(1, "Software"), build_firms.section(2, "Hardware")]
    firm = build_firms.firm("Looms", city="Yazd", shows_city=False, sections=sections)
    [cells] = texts(FirmColumns(), Firm.objects.filter(pk=firm.pk))
    row = dict(zip(COLUMNS, cells, strict=True))

    assert [row[name] for name in ("is_listed", "shows_city", "active_since")] == ["yes", "no", "1403/01/13"]
    assert "".join(cells).isascii()
    checked = check_file(csv_bytes([cells], [str(one.title) for one in COLUMNS.values()]), "firms.csv")
    assert checked.counts["unchanged"] == 1


def exported(staff, ending):
    job = exports.order_export(kind="firms", query="", ending=ending, by=staff)
    exports.run_waiting()
    job.refresh_from_db()
    with default_storage.open(job.file.path) as file:
        return job, file.read()


def written(content, name, staff):
    job = imports.begin_import(upload=upload(content, name), by=staff)
    imports.run_waiting()
    job.refresh_from_db()
    assert (job.state, job.problems) == (ImportJob.State.READY, [])
    imports.confirm_import(job=job, by=staff)
    imports.run_waiting()
    job.refresh_from_db()
    assert job.state == ImportJob.State.DONE
    return job.counts


def facts(firm):
    lists = {name: sorted(getattr(firm, name).values_list("pk", flat=True)) for name in LISTS}
    return {name: getattr(firm, name) or "" for name in FACTS} | lists


@pytest.mark.parametrize("ending", ["xlsx", "csv"])
def test_firms_come_back_into_an_empty_portal_without_loss_and_into_the_same_one_unchanged(staff, firms, ending):
    _job, content = exported(staff, ending)
    before = sorted((facts(firm) for firm in firms.values()), key=str)
    assert sorted(row["name"] for row in before) == sorted([*HOSTILE.values(), "صنفی"])
    assert check_file(content, f"firms.{ending}").counts == {"new": 0, "changed": 0, "unchanged": len(firms)}
    DirectoryEntry.objects.all().delete()
    FirmReview.objects.all()._raw_delete("default")
    Firm.objects.all().delete()

    assert written(content, f"firms.{ending}", staff) == {"new": len(firms), "changed": 0, "unchanged": 0}

    assert sorted((facts(firm) for firm in Firm.objects.all()), key=str) == before
    assert written(content, f"firms.{ending}", staff) == {"new": 0, "changed": 0, "unchanged": len(firms)}
    assert Firm.objects.count() == len(firms)


def test_no_cell_of_an_export_is_a_formula(staff, firms):
    book = load_workbook(io.BytesIO(exported(staff, "xlsx")[1]))
    text = exported(staff, "csv")[1].decode("utf-8-sig")

    cells = [cell for row in book.active.iter_rows() for cell in row if cell.value is not None]
    assert {cell.data_type for cell in cells} <= {"s", "inlineStr"}
    assert "09161112233" in {cell.value for cell in cells}
    starts = ("=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠")
    texts = [cell for row in csv.reader(io.StringIO(text)) for cell in row]
    assert texts
    assert [cell for cell in texts if cell.startswith(starts)] == []


def test_a_firm_that_left_and_one_that_came_back_make_nobody_new(staff):
    """Three applications with one number in one export: all are known by their codes."""
    number = build_firms.entity_id(900_001)
    for state in (Firm.State.LEFT, Firm.State.REJECTED, Firm.State.ACTIVE):
        build_firms.firm("کارون", state=state, national_id=number)
    build_firms.firm("رفته", state=Firm.State.LEFT)
    content = exported(staff, "xlsx")[1]

    assert written(content, "firms.xlsx", staff) == {"new": 0, "changed": 0, "unchanged": 4}
    assert Firm.objects.count() == 4


def test_a_code_beside_another_number_names_nobody(staff):
    """Somebody copied a row of an export for a new firm: it is new, the old one stays as it was."""
    firm = build_firms.firm("کارون")
    content = exported(staff, "csv")[1].decode("utf-8-sig")
    text = content.replace(firm.national_id, build_firms.entity_id(900_002)).replace("کارون", "نو")

    assert written(text.encode(), "firms.csv", staff) == {"new": 1, "changed": 0, "unchanged": 0}
    assert sorted(Firm.objects.values_list("name", "state")) == [("نو", "applied"), ("کارون", "active")]


def test_the_same_row_twice_in_an_export_is_told(staff):
    build_firms.firm("کارون")
    head, row = exported(staff, "csv")[1].decode("utf-8-sig").splitlines()

    checked = check_file(f"{head}\n{row}\n{row}".encode(), "firms.csv")

    assert checked.problems == [[3, "شناسه ملی", "این شماره در ردیف ۲ هم آمده است."]]
    assert Firm.objects.count() == 1


def without_zeros(cell):
    """Excel takes digits for a number when it opens a text; here one is a name."""
    return str(int(cell)) if cell.isascii() and cell.isdecimal() and cell != "0012" else cell


def test_an_export_that_excel_saved_anew_changes_nothing(staff, firms):
    for content, name in [(exported(staff, "csv")[1], "firms.csv"), (exported(staff, "xlsx")[1], "firms.xlsx")]:
        if name.endswith("csv"):
            rows = csv.reader(io.StringIO(content.decode("utf-8-sig")))
            out = io.StringIO()
            csv.writer(out, delimiter=";").writerows([without_zeros(cell) for cell in row] for row in rows)
            saved = out.getvalue().encode("utf-16")
        else:
            out = io.BytesIO()
            load_workbook(io.BytesIO(content)).save(out)
            saved = out.getvalue()
        checked = check_file(saved, name)
        assert (checked.problems, checked.questions) == ([], {})
        assert checked.counts == {"new": 0, "changed": 0, "unchanged": len(firms)}


def test_a_spreadsheet_of_the_desk_is_ready_to_be_worked_in(staff, firms):
    sheet = load_workbook(io.BytesIO(exported(staff, "xlsx")[1])).active

    assert (sheet.freeze_panes, sheet.sheet_view.rightToLeft) == ("A2", True)
    assert {cell.number_format for row in sheet.iter_rows() for cell in row} == {"@"}
    assert sheet.column_dimensions["A"].width > len(sheet["A1"].value)


def test_the_public_list_of_firms_is_a_file_that_the_import_takes(client):
    """Also with all that a firm does not show, and a branch of capabilities beside its leaf."""
    branch = build_firms.capability("all", "همه")
    leaf = build_firms.capability("one", "یکی", parent=branch)
    build_firms.firm("شاخه", capabilities=[branch, leaf], shows_size=False, legal_kind="guild", licence_number="07")
    build_firms.firm("=کارون", sections=[build_firms.section()], about="الف\nب", website="https://example.org/?a=1")
    for prefix in ("", "/en"):
        content = client.get(f"{prefix}/members/firms.csv").getvalue()

        checked = check_file(content, "firms.csv")

        assert (checked.problems, checked.questions) == ([], {})
        assert checked.counts == {"new": 0, "changed": 0, "unchanged": 2}
