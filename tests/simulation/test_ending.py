"""Random endings of a programme."""

import pytest

from tests.simulation.ending import Ending
from tests.simulation.running import simulate

pytestmark = pytest.mark.release


@pytest.mark.simulation
def test_ending_keeps_its_invariants(db):
    statistics = simulate(Ending)
    assert {"after the programme", "revoked", "opened for drafts"} <= set(statistics.reached)
