"""Random corrections of a year that was approved on paper."""

import pytest

from tests.simulation.paper_year import PaperYear
from tests.simulation.running import simulate


@pytest.mark.simulation
def test_paper_year_keeps_its_invariants(db):
    statistics = simulate(PaperYear)
    assert {"amend", "add", "strike", "date", "confirm"} <= set(statistics.reached)
