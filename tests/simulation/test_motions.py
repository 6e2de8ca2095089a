"""Random changes to the motions on a running year's plans."""

import pytest

from tests.simulation.motions import Motions
from tests.simulation.running import simulate

pytestmark = pytest.mark.release


@pytest.mark.simulation
def test_motions_keep_their_invariants(db):
    statistics = simulate(Motions)
    assert statistics.done.total() > 0.8 * statistics.steps
    assert {"approve", "stop", "amend", "proposed again", "carried over"} <= set(statistics.reached)
