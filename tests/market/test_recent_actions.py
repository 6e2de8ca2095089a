"""Recent actions do not reveal who bid."""

import pytest

from cluster_portal.dashboard.recent import SHOWN, recent_actions
from filing import hidden_rows
from filing.services import record_change
from market.domain.needs.sealed import audit_entries
from market.services.answers import file_answer
from market.services.explaining import ask_question
from tests.market import build_needs
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("act", "is_scoped"), [(file_answer, True), (ask_question, True), (file_answer, False)])
def test_older_entries_replace_sealed_ones(firm_a, monkeypatch, act, is_scoped):
    if not is_scoped:
        monkeypatch.setattr(hidden_rows, "_subjects", dict(hidden_rows._subjects))
        hidden_rows.register("filing.StateChange", "bids", audit_entries)
    build.cluster()
    need = build_needs.need()
    for _entry in range(SHOWN):
        record_change(need, by=firm_a, old="", new="earlier")
    act(need=need, firm=build_needs.firm_of(firm_a), text="Sealed", by=firm_a)
    assert [action.state for action in recent_actions(firm_a)] == ["earlier"] * SHOWN
