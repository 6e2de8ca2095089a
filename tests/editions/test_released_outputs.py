"""Annual schemas 9 to 12, and closing formats 4 to 7, print what their releases printed.

Each year of c4d5b7cb has the same eight plans: two stopped, one of them never verified, and others with waiting reports
and readings. In the year named “unverified”, nothing was verified. The two years of f92ed8ed differ in one payment.
``tests/data/README.md`` describes the years of later commits.
"""

import pytest

from tests.support.report_outputs import OUTPUTS, WITH_LAYOUT, annual_output, closing_output, stored_report

COMMITS = dict.fromkeys(["closed", "running", "awaiting", "unverified"], "c4d5b7cb")
COMMITS |= dict.fromkeys(["unpaid", "paid"], "f92ed8ed")
COMMITS |= WITH_LAYOUT
pytestmark = [
    pytest.mark.django_db,
    pytest.mark.parametrize("language", ["fa", "en"]),
    pytest.mark.parametrize("name", COMMITS),
]
TYPESET = ("pdf", "word")


@pytest.mark.parametrize(
    "output", [pytest.param(output, marks=[pytest.mark.long] if output in TYPESET else []) for output in OUTPUTS]
)
def test_annual_report_is_unchanged(settings, name, language, output):
    stored = stored_report(COMMITS[name], name)
    settings.SITE_URL = stored.get("site_url", settings.SITE_URL)
    settings.PLAIN_HTTP = settings.SITE_URL.startswith("http://localhost")

    assert annual_output(output, stored["document"], language) == stored[language][output]


def test_closing_report_is_unchanged(name, language):
    stored = stored_report(COMMITS[name], name)

    blocks = closing_output(stored["document"], stored["closing"], language, stored.get("earlier", []))

    assert blocks == stored[language]["closing"]
