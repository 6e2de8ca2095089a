"""Random years of a council with its plans and money."""

import pytest

from tests.simulation.council.machine import Council
from tests.simulation.running import simulate

pytestmark = pytest.mark.release


@pytest.mark.simulation
def test_the_council_keeps_its_invariants(db):
    statistics = simulate(Council)
    assert statistics.done.total() > 0.8 * statistics.steps
    assert len(statistics.reached) >= 10, "The histories stay too shallow to prove anything"
