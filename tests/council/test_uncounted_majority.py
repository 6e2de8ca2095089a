"""Minutes may say “by a majority” and give no count."""

import csv
import io

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from council import services
from council.domain.minutes.check import faults
from council.models import Decision, Minutes, Seat, SeatElection, Vote
from council.services.moving import move_to_meeting
from editions.domain.document import SCHEMA_11
from editions.domain.document.year import decision_rows
from filing.data_checks import open_findings
from persian.jalali import today
from tests.council.build_proposals import meeting_in, publish
from tests.council.editing import type_line
from tests.support import build
from tests.support.close_vote import DECISION, MINUTES, find_seat, hold_meeting, mark, meeting_url
from tests.support.forms import submit_form
from tests.support.public_pages import open_public
from tests.support.report_outputs import annual_output, stored_report

pytestmark = pytest.mark.usefixtures("english", "cluster")
WORDS = "by a majority; not counted"
API = "/api/v1/decisions/1403-01-01"
COUNTS = ("votes_for", "votes_against", "votes_abstain")
NO_VOTES = dict.fromkeys(COUNTS) | {"by_consensus": False}


@pytest.fixture
def meeting(db):
    return hold_meeting()


def propose(meeting, **fields):
    return build.decision(build.agenda_item(meeting), **NO_VOTES | fields)


def adopt(client, decision, mode="m"):
    return submit_form(client, meeting_url(), {f"dec-{decision.pk}-mode": mode}, button="Record as adopted")


def test_pages_print_the_words(staff_client, meeting):
    decision = propose(meeting, votes_for=2)
    assert WORDS in adopt(staff_client, decision).accepted().text
    publish(meeting)

    for path in (DECISION, MINUTES, "/council/decisions/"):
        assert WORDS in open_public(f"/en{path}").text.lower()
        assert "0 against" not in open_public(f"/en{path}").text
        assert "به اکثریت آرا" in open_public(path).text
    assert WORDS in staff_client.get(f"/en/admin/council/decision/{decision.pk}/change/").text.lower()
    assert faults() == []
    assert open_findings("council.contradicted_decisions") == []


def test_open_data_gives_empty_counts(staff_client, meeting):
    adopt(staff_client, propose(meeting))

    record = staff_client.get(API).json()
    [row] = csv.DictReader(io.StringIO(staff_client.get("/open-data/decisions.csv").getvalue().decode()))

    assert record["by_majority"] is True
    assert [record[name] for name in COUNTS] == [None] * 3
    assert [row[name] for name in COUNTS] == [""] * 3


def test_annual_report_prints_the_words(staff_client, meeting):
    adopt(staff_client, propose(meeting))
    document = stored_report("f92ed8ed", "unpaid")["document"] | {"schema": SCHEMA_11}
    document["decisions"][0]["votes"] = decision_rows(meeting.year, meeting.year.end)[0]["votes"]

    for output in ("page", "blocks"):
        assert "majority;" in str(annual_output(output, document, "en"))


def test_forgotten_count_is_refused(staff_client, meeting):
    assert "Enter the votes, or mark" in adopt(staff_client, propose(meeting), mode="v").text
    assert not Decision.objects.adopted().exists()


def test_quorum_is_checked(staff_client, meeting):
    mark(staff_client, "Sara", "absent")

    page = adopt(staff_client, propose(meeting))

    assert "There is no quorum: 2 of 5" in page.text
    assert page.tree.xpath("//input[@value='m'][@checked]")


@pytest.mark.parametrize("other", [{"votes_for": 2}, {"votes_against": 0}, {"by_consensus": True}, {}])
def test_one_method_only(meeting, other):
    decision = propose(meeting)
    if not other:
        Vote.objects.create(decision=decision, seat=find_seat("Sara"), choice="for")
    vote = {"decision": decision, "by": None, "votes": NO_VOTES | other | {"by_majority": True}}

    with pytest.raises(ValidationError, match="cannot be combined"):
        services.adopt_decision(**vote)
    with pytest.raises(ValidationError, match="cannot be combined"):
        services.settle_decision(state="rejected", **vote)


def test_counts_replace_the_choice(meeting):
    decision = propose(meeting, by_majority=True)

    assert not services.adopt_decision(decision=decision, by=None, votes=NO_VOTES | {"votes_for": 3}).by_majority


def test_roll_call_replaces_the_choice(meeting):
    services.record_rest_for(decision=propose(meeting, by_majority=True))

    assert not Decision.objects.get().by_majority


@pytest.mark.parametrize("is_chosen", [True, False])
def test_rejection_says_it_only_if_chosen(meeting, is_chosen):
    votes = NO_VOTES | {"by_majority": is_chosen}
    services.settle_decision(decision=propose(meeting), state="rejected", by=None, votes=votes)
    publish(meeting)

    assert (WORDS in open_public(f"/en{MINUTES}").text.lower()) == is_chosen
    assert ("by_majority" in str(Minutes.objects.get().document)) == is_chosen


def test_moved_proposal_has_no_vote(meeting, staff):
    decision = propose(meeting, by_majority=True)

    moved = move_to_meeting(item=decision.agenda_item, meeting=meeting_in(weeks=1), by=staff)

    assert not moved.decisions.get().by_majority


@pytest.mark.parametrize("head", ["مصوبه به اکثریت آرا", "مصوبه (با اكثريت)", "decision by majority"])
def test_quick_entry(staff_client, meeting, head):
    build.agenda_item(meeting)

    type_line(staff_client, meeting, f"{head}: Rent the hall")

    assert Decision.objects.get(text="Rent the hall").by_majority


def test_quick_entry_takes_one_method(staff_client, meeting):
    build.agenda_item(meeting)

    assert "cannot be combined" in type_line(staff_client, meeting, "decision majority consensus: Rent").text


def test_election(staff_client, meeting):
    decision = propose(meeting)
    SeatElection.objects.create(decision=decision, person="Ali Bagheri", role="actor")

    adopt(staff_client, decision).accepted()

    assert Seat.objects.get(elected_by=decision).person == "Ali Bagheri"


def test_confidential_vote_is_withheld(staff_client, meeting):
    adopt(staff_client, propose(meeting, confidential_until=today()))
    publish(meeting)

    for path in (DECISION, MINUTES, "/council/decisions/"):
        assert WORDS not in open_public(f"/en{path}").text.lower()
    assert staff_client.get(API).json()["by_majority"] is None
    assert decision_rows(meeting.year, meeting.year.end)[0]["votes"] is None


@pytest.mark.postgresql
def test_choice_is_frozen(staff_client, meeting):
    adopt(staff_client, propose(meeting))

    with pytest.raises(IntegrityError), transaction.atomic():
        Decision.objects.update(by_majority=False)


def test_withdrawn_proposal_has_no_vote(meeting):
    services.settle_decision(decision=propose(meeting, by_majority=True), state="withdrawn", by=None)

    assert not Decision.objects.get().by_majority
