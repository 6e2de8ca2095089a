"""A later version does not repeat what was withheld since the earlier one."""

import json

import pytest

from actionplans.hooks.public_content import EVIDENCE, REPORT
from editions.domain.differences import differences
from editions.domain.withheld import masked_note
from editions.services import freeze_edition
from filing.withholding.services import withhold
from tests.editions import build_editions
from tests.reports.build_year import evidence


@pytest.mark.usefixtures("db", "english", "cheap_files")
def test_changes_quote_nothing_withheld(supervisor):
    made = build_editions.ready_year()
    file = evidence(made.waiting, supervisor, is_public=True)
    made.waiting.evidence.update(caption="reza.txt")
    draft = build_editions.draft(made)
    assert draft.notes.update(reason=made.waiting.obstacle)
    old = json.loads(build_editions.publish(freeze_edition(edition=draft, by=made.facilitator)).document)
    withhold(content=REPORT, row=made.waiting, reason="Private", by=supervisor)
    withhold(content=EVIDENCE, row=file, reason="Private", by=supervisor)

    new = json.loads(build_editions.frozen(made, erratum="Private words").document)

    for shown in (new, differences(old, new), differences(old, new | {"notes": []})):
        text = str(shown)
        assert "reza.txt" not in text
        assert repr(made.waiting.obstacle) not in text


def test_extended_note_is_masked():
    note = {"reason": "Reza has been ill since May. No venue.", "corrective_action": "None of the halls"}

    masked = masked_note(note, {"Reza has been ill since May": "Withheld", "None": "Withheld"})

    assert masked == note | {"reason": "Withheld. No venue."}
