"""Annual schema 9 and closing format 4 print what commit c4d5b7cb printed.

Each stored year has the same eight plans: two stopped, one of them never verified, and others with waiting reports and
readings. In the year named “unverified”, nothing was verified.
"""

import gzip
import json
from functools import cache
from pathlib import Path

import pytest

from tests.support.report_outputs import OUTPUTS, annual_output, closing_output

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.parametrize("language", ["fa", "en"]),
    pytest.mark.parametrize("name", ["closed", "running", "awaiting", "unverified"]),
]
STORED = Path(__file__).parents[1] / "data" / "annual-reports-c4d5b7cb.json.gz"
TYPESET = ("pdf", "word")


@cache
def stored_reports():
    return json.loads(gzip.decompress(STORED.read_bytes()))


@pytest.mark.parametrize(
    "output", [pytest.param(output, marks=[pytest.mark.long] if output in TYPESET else []) for output in OUTPUTS]
)
def test_annual_report_is_unchanged(name, language, output):
    stored = stored_reports()[name]

    assert annual_output(output, stored["document"], language) == stored[language][output]


def test_closing_report_is_unchanged(name, language):
    stored = stored_reports()[name]

    assert closing_output(stored["document"], stored["closing"], language) == stored[language]["closing"]
