"""Random mistakes and late entries, and their undoing."""

import pytest

from tests.simulation.office.late_entries import LateEntries
from tests.simulation.office.mistakes import Mistakes
from tests.simulation.office.past_courses import PastCourses
from tests.simulation.running import simulate

pytestmark = pytest.mark.release


@pytest.mark.simulation
def test_mistakes(db):
    statistics = simulate(Mistakes)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert {"undo_decision", "delete_firm", "reopen_survey", "withdraw_or_restore"} <= set(statistics.done)


@pytest.mark.simulation
def test_late_entries(db):
    statistics = simulate(LateEntries)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert set(statistics.done) >= {"correct_leaving_date", "undo_leaving", "move_or_withdraw_gathering"}


@pytest.mark.simulation
def test_past_courses(db):
    statistics = simulate(PastCourses)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert set(statistics.done) >= {"correct_days", "end", "reopen"}
    assert "an ended course's list was filled in" in statistics.reached
