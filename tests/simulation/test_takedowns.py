"""Withheld files and deleted records through a random history."""

import pytest

from tests.simulation.office.takedowns import Takedowns
from tests.simulation.running import simulate

pytestmark = pytest.mark.release


@pytest.mark.simulation
def test_takedowns(db):
    statistics = simulate(Takedowns)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert {f"deleted: {name}" for name in ("need", "finding", "vacancy")} <= set(statistics.reached)
    assert "withheld: payment-reversal" in statistics.reached
    assert {"copy: offered", "copy: outdated"} <= set(statistics.reached)
