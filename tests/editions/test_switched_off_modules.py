"""A module's switch hides its forms, never its published figures."""

import pytest

from council.services.modules import switch_modules
from editions.domain.closing.document import closing_document
from editions.domain.document.results import purchase_facts
from editions.models import ClosingReport
from tests.editions import build_editions
from tests.market import build_cases
from tests.reports.build_results import members, survey
from tests.support import build
from tests.support.public_pages import open_public, read_public

pytestmark = pytest.mark.usefixtures("english", "cluster", "cheap_files")


def test_closing_report_keeps_the_survey():
    made = build_editions.ready_year()
    survey(1403, members(5))
    build_editions.publish(build_editions.frozen(made))
    before = closing_document(ClosingReport())
    assert before["results"][-1]["total"]

    switch_modules(choices={"surveys": False}, by=None)

    assert closing_document(ClosingReport()) == before


def test_purchase_counts_outlast_the_market():
    build_editions.ready_year()
    members(1)
    for number in range(5):
        build_cases.row(decided_on=build.APPROVAL_DAY, buyer_name=f"Buyer {number}")
    before = read_public("/results/", "/progress/1403/")
    assert "5 of 5 recorded purchases" in before["/en/results/"]
    assert "5 of 5 recorded purchases" in before["/en/progress/1403/"]

    switch_modules(choices={"market": False}, by=None)

    home = open_public("/en/")
    assert read_public("/results/", "/progress/1403/") == before
    assert "5 of 5" in home.text
    assert "/en/results/" in open_public("/en/council/").links
    assert purchase_facts(1403, is_sample=False)["outside"] == 5
