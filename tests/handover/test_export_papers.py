"""The full export holds a generated paper as a download would give it."""

import json
import zipfile
from pathlib import Path

import pytest

from actionplans import services as plan_services
from actionplans.models import Funding
from council import services
from council.models import MeetingFile
from council.services.generated_papers import attach_generated
from editions.documents.plans import files as writers
from editions.hooks.plan_document import PROPOSED_PLANS
from filing.models import StoredFile
from handover.services.pack import jobs
from tests.council.build_proposals import hold, meeting_in, members, proposal_at
from tests.council.pdf_text import text_of

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")


@pytest.fixture
def proposal(staff):
    """Its budget line became “Lowered” after the paper was attached."""
    members()
    proposal = proposal_at(hold(meeting_in()), staff)
    attach_generated(item=proposal.agenda_item, source=PROPOSED_PLANS, by=staff)
    Funding.objects.update(subject="Lowered")
    return proposal


def exported_paper(administrator, media):
    """The text of the file that the export's tables give for the paper; None if it was left out."""
    job = jobs.begin_export(by=administrator)
    jobs.run_waiting()
    job.refresh_from_db()
    with zipfile.ZipFile(Path(media) / job.file.path) as pack:
        paper = json.loads(pack.read("data/council.meetingfile.jsonl"))
        path = StoredFile.objects.get(pk=paper["file_id"]).path
        return text_of(pack.read(path)) if path in pack.namelist() else None


def test_live_paper_is_current(administrator, proposal, media):
    assert "Lowered" in exported_paper(administrator, media)
    assert MeetingFile.objects.live().exists()


def test_pending_paper_is_stored(administrator, staff, proposal, media):
    services.settle_decision(decision=proposal, state="deferred", by=staff)
    Funding.objects.update(subject="Later")

    assert "Lowered" in exported_paper(administrator, media)


def test_failed_paper_is_left_out(administrator, proposal, media, monkeypatch):
    monkeypatch.setattr(writers, "set_pdf", lambda *args, **kwargs: 1 / 0)

    assert exported_paper(administrator, media) is None


def test_emptied_paper_is_left_out(administrator, staff, proposal, media):
    Funding.objects.update(decision=None)
    for link in proposal.plan_proposals.all():
        plan_services.withdraw_proposal(proposal=link, by=staff)

    assert exported_paper(administrator, media) is None
    assert MeetingFile.objects.live().exists()
