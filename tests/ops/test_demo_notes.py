"""The notes of the live demo's progress reports."""

import pytest

from ops.demo.progress import next_note

ACTIVITY = {"begun": "a", "continued": "b", "later": ["c"], "finished": "z"}


@pytest.mark.parametrize(
    ("percent", "earlier_reports", "note"), [(5, 0, "a"), (20, 1, "b"), (40, 2, "c"), (60, 3, ""), (100, 1, "z")]
)
def test_each_note_is_used_once(percent, earlier_reports, note):
    assert next_note(None, ACTIVITY, percent, earlier_reports) == note
