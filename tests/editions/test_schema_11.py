"""What reports say of a budget without payments, since annual schema 11 and closing format 6."""

import json
import re

import pytest

from editions.documents.closing.content import Content
from editions.documents.interim import brief
from editions.documents.interim.words import money_words
from editions.documents.outputs.reader import Reader
from editions.domain.document import SCHEMA_11
from editions.domain.document.schemas import schema_text
from tests.support.report_outputs import annual_output, stored_report

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
NONE = "No payments recorded"
APPROVED = f"The council approved 8.55 billion rials. {NONE}."
ZERO = re.compile(r"(?<![\d,])0 rials")


def document(name="unpaid"):
    return stored_report("f92ed8ed", name)["document"] | {"schema": SCHEMA_11}


def paid_cells(blocks):
    """For each column of amounts paid, its cells and its total."""
    return [
        [row[place][-1] for row in filter(None, [*block["rows"], block["foot"]])]
        for block in blocks
        for place, title in enumerate(block.get("head", ()))
        if title == "Paid" or str(title).startswith("Paid\n")
    ]


def closing_blocks(*names):
    """Of consecutive years, whose annual reports have schema 10."""
    reports = [stored_report("f92ed8ed", name) for name in names]
    for later, report in enumerate(reports):
        report["document"]["year"]["year"] += later
    stored = reports[0]["closing"] | {"format": 6}
    stored["reports"] *= len(names)
    return Content([report["document"] for report in reports], stored).blocks()


def test_schema_adds_only_the_majority():
    schema = json.loads(schema_text(11).replace(b"edition/11", b"edition/10"))
    assert schema["$defs"]["decision"]["properties"]["votes"]["anyOf"].pop()["const"] == "majority"
    assert schema == json.loads(schema_text(10))


def test_page_gives_no_amount_paid():
    text = " ".join(annual_output("page", document(), "en")["words"])
    assert f"Paid — {NONE}" in text
    assert text.count(",000 —") == 9


def test_printed_report_leads_with_approved():
    blocks = annual_output("blocks", document(), "en")
    assert str(["Approved budget", "8.55 billion rials", NONE]) in str(blocks[0])
    assert str(blocks[1:]).count(NONE) == 2
    assert "Paid" not in str(blocks)
    assert not ZERO.search(str(blocks))


def test_unpaid_line_shows_a_dash():
    blocks = annual_output("blocks", document("paid"), "en")
    assert paid_cells(blocks[1:])[-1].count("—") == 8
    assert NONE not in str(blocks)


def test_workbook_keeps_its_ledger():
    sheets = annual_output("xlsx", document(), "en")
    assert [row[1:] for row in sheets["Summary"] if row[1].startswith("Paid")] == [["Paid", NONE]]
    assert sheets["Money"] == stored_report("f92ed8ed", "unpaid")["en"]["xlsx"]["Money"]


def test_status_report_leads_with_approved():
    assert money_words(document()) == APPROVED
    [cells] = paid_cells(brief.money(Reader(document(), "en")))
    assert set(cells) == {"—"}


def test_closing_report_leads_with_approved():
    blocks = closing_blocks("unpaid")
    assert APPROVED in str(blocks)
    assert paid_cells(blocks) == []


def test_closing_report_names_unpaid_years():
    blocks = closing_blocks("paid", "unpaid")
    (paid, unpaid, total), by_plan = paid_cells(blocks)
    assert unpaid == "—"
    assert float(total) == float(paid) > 0
    assert by_plan.count("—") == 8
    assert str(blocks).count(f"{NONE} for 2026/27.") == 2
