"""Two people work on one proposal at the same moment: the second begins before the first has committed."""

import pytest

from actionplans.models import Funding
from council import services
from council.models import AgendaItem, Decision
from council.registries import subjects
from council.services import decisions, moving
from tests.concurrency.gate import Gate
from tests.concurrency.test_revoke import race
from tests.council.build_proposals import PLEDGE, hold, meeting_in, members, proposal_at

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def proposal(groups):
    members()
    return proposal_at(hold(meeting_in()), None, by_consensus=True)


def test_of_two_meetings_only_one_gets_a_deferred_proposal(proposal, monkeypatch):
    services.settle_decision(decision=proposal, state="deferred", by=None)
    one, other = meeting_in(1, "draft"), meeting_in(2, "draft")

    def move_to(meeting):
        return lambda: services.move_to_meeting(item=proposal.agenda_item, meeting=meeting, by=None)

    with Gate() as gate:
        monkeypatch.setattr(moving, "copy_proposal", gate.after(moving.copy_proposal))
        assert race(move_to(one), move_to(other), gate) == ("", "moved")

    assert (AgendaItem.objects.count(), Decision.objects.get(state="proposed").agenda_item.meeting) == (2, one)


def test_an_edit_cannot_get_in_between_the_comparison_and_the_adoption(proposal, monkeypatch):
    shown = decisions.as_shown(proposal, subjects.fingerprint(subjects.snapshot(proposal)))

    def adopt():
        services.adopt_decision(decision=proposal, by=None, shown=shown)

    with Gate() as gate:
        monkeypatch.setattr(decisions, "require_as_shown", gate.after(decisions.require_as_shown))
        race(adopt, lambda: Funding.objects.filter(approved=None).update(pledged=9 * PLEDGE), gate)

    assert Funding.objects.values_list("pledged", "approved").get() == (PLEDGE, PLEDGE)
