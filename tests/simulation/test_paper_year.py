"""Random corrections of a year that was approved on paper."""

from contextlib import closing

import pytest

from tests.simulation.paper_year import PaperYear
from tests.simulation.running import simulate

pytestmark = pytest.mark.release


@pytest.mark.simulation
def test_paper_year_keeps_its_invariants(db):
    statistics = simulate(PaperYear)
    assert {"amend", "add", "strike", "date", "confirm", "paper amendment"} <= set(statistics.reached)


@pytest.mark.simulation
def test_reported_year_is_entered_again(db):
    with closing(PaperYear()) as machine:
        for name in ["retype", "report", "withdraw_reports", "revoke_paper", "review_correction", "enter_paper"]:
            assert machine.perform(name, 2), name
        machine.check_all()
        assert "revoke" in machine.statistics.reached


@pytest.mark.simulation
def test_form_error_counts_as_refusal(db):
    """Two plans are struck, and the last is retyped with a weight of 10."""
    with closing(PaperYear()) as machine:
        for name, number in [("add_or_strike", 77110), ("add_or_strike", 743702), ("retype", 829161)]:
            assert machine.perform(name, number), name
        [reason] = machine.statistics.refused["retype"]
        assert "would total 10" in reason


@pytest.mark.simulation
def test_amendment_is_revoked_after_a_report(db):
    with closing(PaperYear()) as machine:
        for name in ["stop_from_paper", "revoke_amendment", "amend_from_paper", "report", "revoke_amendment"]:
            assert machine.perform(name, 3), name
            machine.check_all()
        assert machine.perform("review_correction", 2)
        machine.check_all()
        assert {"paper amendment", "revoke"} <= set(machine.statistics.reached)
