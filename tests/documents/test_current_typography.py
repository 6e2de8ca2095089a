"""Papers of earlier formats, and those that are never frozen, get today's runs, signs and number formats."""

from io import BytesIO

import pytest
from django.db.models import Value
from django.utils import translation
from openpyxl import load_workbook

from actionplans.models import ActionPlan
from documents.typesetting import MISSING
from editions.documents.interim.files import state_pdf, state_word, state_workbook
from editions.documents.outputs.workbook import workbook
from editions.documents.plans.files import plans_pdf, plans_word
from editions.documents.plans.reading import read_draft
from tests.actionplans.build_plans import planning_year
from tests.documents.papers import PAPERS, PASTED, annual_document
from tests.support import build
from tests.support.released_files import pdf_text
from tests.support.report_outputs import SHA256
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("language")]


@pytest.fixture(params=["fa", "en"])
def language(request):
    with translation.override(request.param):
        yield request.param


def make_file(name, kind):
    if name == "status":
        return {"pdf": state_pdf, "docx": state_word, "xlsx": state_workbook}[kind](
            current_document() | {"in_english": {}}
        )
    if name == "plans":
        return {"pdf": plans_pdf, "docx": plans_word}[kind](plan_document())
    return PAPERS[name](kind)


def current_document():
    document = annual_document()
    return document | {"schema": document["schema"].replace("/11", "/12")}


def plan_document():
    build.cluster()
    year = planning_year()
    build.activity(build.plan(year=year))
    ActionPlan.objects.update(title=Value(PASTED), objective=Value(PASTED), title_en="")  # not normalised
    return read_draft(year, build.user(is_superuser=True))


@pytest.mark.parametrize("name", [*PAPERS, "status", "plans"])
def test_pdf_prints_pasted_signs(name):
    printed = "".join(pdf_text(make_file(name, "pdf")))

    assert MISSING not in printed
    assert set("✓●₂✔") <= set(printed)


@pytest.mark.parametrize("name", ["annual", "closing", "minutes", "status", "plans"])
def test_word_file_separates_latin(name):
    word = Word(make_file(name, "docx"))

    assert word.latin_in_rtl_runs() == []
    assert {("Microsoft Excel 2019", False), ("C#", False), ("۱۴۰۳/۰۵/۱۲", False)} <= set(word.runs())
    assert PASTED.replace("\uf0fc", "✓") in word.text()


def number_formats(content):
    cells = [cell for sheet in load_workbook(BytesIO(content)) for row in sheet.iter_rows() for cell in row]
    return {(cell.value, cell.number_format) for cell in cells}


@pytest.mark.parametrize("name", ["annual", "status"])
def test_no_format_ends_in_a_point(name):
    codes = {code for _value, code in number_formats(make_file(name, "xlsx"))}

    assert [code for code in codes if ".#" in code] == []


@pytest.mark.parametrize(("weight", "code"), [("7701.00", "#,##0"), ("7701.25", "#,##0.0#"), ("7701.001", "#,##0.0#")])
def test_only_fractions_have_decimals(weight, code, language):
    document = current_document()
    document["plans"][0]["weight"] = weight

    assert (float(weight), code) in number_formats(workbook(document, SHA256, "", language))
