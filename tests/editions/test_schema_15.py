"""Annual reports of schema 15 and closing reports of format 9 give cash and kind apart. Earlier ones stay."""

import json

import pytest

from editions.domain.closing.document import closing_document
from editions.domain.document.schemas import schema_id
from editions.models import ClosingReport
from tests.editions import build_editions
from tests.editions.periods.build_periods import as_text
from tests.support import build
from tests.support.report_outputs import annual_output, closing_output

pytestmark = pytest.mark.django_db
BILLION = 10**9


@pytest.fixture(scope="module")
def document(shared, shared_media):
    """35 rials were paid in cash, and 1.23 billion provided in kind."""
    made = build_editions.ready_year()
    for plan, kind, paid in [(made.one, "cash", 35), (made.two, "in_kind", 1_230_000_000)]:
        build.payment(build.funding(plan, 2 * BILLION, pledged=2 * BILLION, kind=kind, decision=made.decision), paid)
    return json.loads(build_editions.publish(build_editions.frozen(made)).document)


def test_annual_report_separates_them(document):
    text = as_text(annual_output("blocks", document, "en"))

    assert "Paid in cash | 35 rials | of 2 billion rials approved" in text
    assert "Provided in kind | 1.23 billion rials | of 2 billion rials approved" in text
    assert "Amount paid" not in text
    assert "Paid\n(" not in text
    assert "0.0000" not in text


def test_schema_14_keeps_its_figures(document):
    text = as_text(annual_output("blocks", document | {"schema": schema_id(14)}, "en"))

    assert "Amount paid | 1.23 billion rials | of 4 billion rials approved" in text
    assert "0.000000035" in text
    assert "Provided in kind" not in text


def test_closing_report_separates_them(document):
    text = as_text(closing_output(document, closing_document(ClosingReport()), "en"))

    assert "Support received: 35 rials paid in cash and 1.23 billion rials provided in kind." in text
    assert "Paid\n(" not in text
    assert "0.0000" not in text


def test_format_8_keeps_its_figures(document):
    text = as_text(closing_output(document, closing_document(ClosingReport()) | {"format": 8}, "en"))

    assert "1.23 billion rials has been paid" in text
    assert "0.000000035" in text
    assert "Provided in kind" not in text
