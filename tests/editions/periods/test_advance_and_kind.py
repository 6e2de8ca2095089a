"""A payment counts on its own day, and support in kind is named apart from cash."""

import csv
import json
from io import BytesIO
from types import SimpleNamespace

import pytest
from jsonschema import Draft202012Validator
from openpyxl import load_workbook
from pypdf import PdfReader

from actionplans.services.line_payments import reverse_whole_payment
from editions.documents.interim.caption import caption
from editions.documents.outputs.report.amount_columns import AmountColumns
from editions.domain.document.building import SCHEMA_14, SCHEMA_15
from editions.domain.document.schemas import schema_text
from editions.hooks.named_records import names_budget_line
from tests.editions.periods.build_periods import (
    AUTUMN,
    QUARTERS,
    SPRING,
    SUMMER,
    all_texts,
    approval,
    decided,
    document_of,
    period_of,
    reported,
    sections_of,
    texts_in,
    work,
)
from tests.reports.build_year import day
from tests.support import build
from tests.support.public_pages import open_public
from tests.support.report_outputs import annual_output
from tests.support.word_text import Word

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
MILLION = 10**6
ADVANCE = "Paid before the council approved it"
IN_SPRING = "?as_of=1403-03-31"


@pytest.fixture
def plan():
    activity = work()
    reported(activity, 20, day(3, 31))
    return activity.plan


@pytest.fixture
def advance(plan):
    """The bank pays 300 million in spring, and the council approves its line of 500 million in summer."""
    bank = build.institution("bank", "بانک", name_en="Karun Bank")
    decision = decided(day(5, 1), source=None, snapshot={})
    line = build.funding(plan, 500 * MILLION, institution=bank, pledged=500 * MILLION, decision=decision)
    build.payment(line, 100 * MILLION, paid_on=day(8, 1))
    return build.payment(line, 300 * MILLION, paid_on=day(3, 10))


@pytest.fixture
def in_kind(plan):
    """The university gives 700 million in spring, and 1.65 billion in autumn."""
    university = build.institution("university", "دانشگاه", name_en="University")
    amounts = {"approved": 3000 * MILLION, "pledged": 3000 * MILLION}
    line = build.funding(plan, **amounts, institution=university, kind="in_kind", decision=approval())
    build.payment(line, 700 * MILLION, paid_on=day(3, 1))
    build.payment(line, 1650 * MILLION, paid_on=day(7, 1))
    return line


def word_of(client, days, funder=""):
    query = {"from": days[0].isoformat(), "as_of": days[1].isoformat(), "funder": funder}
    return Word(client.get("/en/progress/1403/state.docx", query).content)


def test_four_quarters_add_up(advance, in_kind):
    periods = [period_of(days) for days in QUARTERS]
    year = periods[-1].after["money"]["total"]

    assert [period.paid_in_period("cash") // MILLION for period in periods] == [300, 0, 100, 0]
    assert [period.paid_in_period("in_kind") // MILLION for period in periods] == [700, 0, 1650, 0]
    assert (year["paid_cash"], year["paid_in_kind"]) == (400 * MILLION, 2350 * MILLION)


def test_spring_has_the_advance(client, advance):
    text = word_of(client, SPRING, "bank").text()

    assert f"Paid in this period: 300,000,000 rials. {ADVANCE}: 300,000,000 rials." in text
    assert "No payment is recorded" not in text
    assert "500,000,000" not in text
    assert " 0 rials" not in text


def test_every_file_labels_the_advance(advance):
    document = document_of(SPRING)

    for text in [*all_texts(document), caption(document)]:
        assert f"{ADVANCE}: 300 million rials." in text


def test_summer_does_not_claim_it(client, advance):
    text = word_of(client, SUMMER).text()

    assert "No payment is recorded for this period. Paid by its end: 300,000,000 rials of the 500,000,000" in text
    assert ADVANCE not in text


def test_unpaid_line_hides_no_advance(client, advance, plan):
    build.funding(plan, 900 * MILLION, pledged=900 * MILLION, decision=approval())

    assert f"{ADVANCE}: 300,000,000 rials." in word_of(client, SPRING).text()


def test_reversed_advance_leaves_no_line(advance, staff):
    reverse_whole_payment(payment=advance, reason="Another plan", by=staff)

    assert document_of(SPRING)["money"]["lines"] == []


@pytest.mark.parametrize("page", ["", "money/", "plans/1/", "plans/1/history/"])
def test_earlier_pages_show_the_advance(advance, page):
    text = open_public(f"/en/progress/1403/{page}{IN_SPRING}").text

    assert ADVANCE in text
    assert advance.funding.decision.number not in text
    assert "500,000,000" not in text
    assert "500 million" not in text


def test_earlier_csv_names_no_later_decision(advance):
    _head, row = csv.reader(open_public(f"/en/progress/1403/money.csv{IN_SPRING}").text.splitlines())

    assert row[5:9] == ["0", "0", "300000000", ""]


def test_earlier_workbook_labels_the_advance(client, advance):
    book = load_workbook(BytesIO(client.get(f"/en/progress/1403/state.xlsx{IN_SPRING}").content))

    assert list(book["Money"].values)[1][-3:] == (0, 300 * MILLION, ADVANCE)


def test_earlier_plan_document_lacks_the_line(client, advance):
    text = Word(client.get(f"/en/progress/1403/plans.docx{IN_SPRING}").content).text()

    assert "Project 1" in text
    assert "Karun Bank" not in text


@pytest.mark.parametrize("output", ["page", "blocks"])
def test_annual_report_labels_the_advance(advance, output):
    printed = annual_output(output, document_of(SPRING), "en")

    assert f"{ADVANCE}: 300 million rials." in " ".join(texts_in(printed))


@pytest.mark.parametrize(("schema", "unit"), [(SCHEMA_14, "million rials"), (SCHEMA_15, "billion rials")])
def test_earlier_report_keeps_the_unit_of_its_approved_amount(schema, unit):
    total = {"approved": 900 * MILLION, "paid": 1104 * MILLION, "paid_in_kind": 0}
    document = {"schema": schema, "money": {"total": total}}
    assert AmountColumns.of(SimpleNamespace(document=document, words=None)).unit_name == unit


def test_history_does_not_head_kind_as_paid(in_kind):
    heads = open_public("/en/progress/1403/plans/1/history/").tree.xpath("//th[@class='n']/text()")
    assert {"Paid", "Provided in kind"} & set(map(str.strip, heads)) == {"Provided in kind"}


def test_schema_allows_an_advance(advance):
    document = document_of(SPRING)
    schema = json.loads(schema_text(15))

    Draft202012Validator(schema["properties"]["money"] | {"$defs": schema["$defs"]}).validate(document["money"])
    assert document["money"]["lines"][0]["decision"] is None
    assert names_budget_line(advance.funding, document)


def test_funder_in_kind_paid_nothing(client, advance, in_kind):
    document = document_of(AUTUMN, funder="university")

    for text in [*all_texts(document), caption(document)]:
        assert "In this period: 1.65 billion rials provided in kind." in text
        assert "paid" not in text.lower()
    assert "paid" not in word_of(client, AUTUMN, "university").text().lower()


def test_period_names_cash_and_kind_apart(advance, in_kind):
    document = document_of(AUTUMN)
    sections = sections_of(document)

    for text in all_texts(document):
        assert "100 million rials paid in cash and 1.65 billion rials provided in kind" in text
        assert "1.75" not in text
    assert "100 million rials" in sections["Paid in cash in this period"]
    assert "1.65 billion rials" in sections["In kind in this period"]


def test_long_opening_stays_on_one_slide(client, plan):
    name = "General Department of Technical and Vocational Training"
    funder = build.institution("training", "آموزش", name_en=name)
    for kind in ("cash", "in_kind"):
        line = build.funding(
            plan, 900 * MILLION, pledged=900 * MILLION, institution=funder, kind=kind, decision=approval()
        )
        for paid_on in (day(3, 1), day(11, 1)):
            build.payment(line, 123_450_000, paid_on=paid_on)

    response = client.get("/en/progress/1403/state-slides.pdf?from=1403-10-01&as_of=1403-12-30&funder=training")

    assert "Prepared on" in PdfReader(BytesIO(response.content)).pages[0].extract_text()


def test_status_report_has_a_column_for_each(client, advance, in_kind):
    text = Word(client.get("/en/progress/1403/state.docx").content).text()

    assert "Support received: 400 million rials paid in cash and 2.35 billion rials provided in kind." in text
    assert "2,350,000,000" in text
    assert "2.75" not in text
    assert "2,750,000,000" not in text


@pytest.mark.parametrize("page", ["progress/1403/", "progress/1403/money/", "council/institutions/university/", ""])
def test_pages_do_not_call_kind_paid(in_kind, page):
    text = open_public(f"/en/{page}").text

    assert "billion rials provided in kind" in text
    assert "rials paid" not in text
    assert "Paid by" not in text


def test_pages_give_the_part_in_kind(advance, in_kind):
    assert "including 2.35 in kind, of" in open_public("/en/progress/1403/plans/1/").text
    assert "Provided in kind" in open_public("/en/progress/compare/").text
