"""The outgoing member counts at the meeting that appoints the successor."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError

from council import services
from council.models import Seat, SeatElection
from council.services.meeting_dates import correct_meeting_date
from filing.data_checks import open_findings
from tests.council import voting_by_mail
from tests.council.build_council import appoint_as_released, proposal
from tests.council.build_proposals import hold, meeting_in, publish
from tests.support import build
from tests.support.close_vote import MINUTES, finalise, find_seat, hold_meeting, mark, meeting_url, seat_url
from tests.support.forms import submit_form
from tests.support.public_pages import open_public

pytestmark = pytest.mark.usefixtures("english", "cluster")
DAY = dt.timedelta(days=1)
HELD = build.APPROVAL_DAY
FORMER_MEMBERS = "council.former_members_counted"


@pytest.fixture
def meeting(db):
    return hold_meeting(present=5)


def propose(meeting, person="Nasrin Sadeghi", **fields):
    decision = proposal(meeting)
    election = SeatElection(decision=decision, person=person, role="actor", replaces=find_seat("Sara"), **fields)
    services.propose_election(election=election, by=None)
    return decision


def appoint(meeting, *, is_released=False, **fields):
    with pytest.MonkeyPatch.context() as patch:
        if is_released:
            appoint_as_released(patch)
        return services.adopt_decision(decision=propose(meeting, **fields), by=None)


def end_term(day):
    Seat.objects.filter(person="Sara Ahmadi").update(valid_to=day)


def changeover():
    return find_seat("Sara").valid_to, find_seat("Nasrin").valid_from


@pytest.mark.parametrize("term_end", [None, HELD])
@pytest.mark.parametrize("start", [None, HELD + DAY])
def test_outgoing_member_still_counts(meeting, term_end, start):
    end_term(term_end)
    appoint(meeting, valid_from=start)
    publish(meeting)

    assert changeover() == (HELD, HELD + DAY)
    assert "5 of 5" in open_public(f"/en{MINUTES}").text


@pytest.mark.parametrize("start", [HELD, HELD - 10 * DAY])
def test_early_start_needs_an_absent_predecessor(staff_client, meeting, start):
    decision = propose(meeting, valid_from=start)
    with pytest.raises(ValidationError, match="cannot start before 16 May 2024"):
        services.adopt_decision(decision=decision, by=None)

    mark(staff_client, "Sara", "absent")
    services.adopt_decision(decision=decision, by=None)

    assert changeover() == (start - DAY, start)


def test_refused_appointment_can_be_deleted(staff_client, meeting):
    decision = propose(meeting, valid_from=HELD)
    page = submit_form(staff_client, meeting_url(), button="Record as adopted")
    assert "cannot start before" in page.text
    [url] = [link for link in page.links if "/seatelection/" in link and "/delete/" in link]

    page = submit_form(staff_client, url, {"post": "yes"})

    assert page.url == f"{meeting_url()}?item={decision.agenda_item_id}"
    assert not SeatElection.objects.exists()


def test_seat_is_taken_over_once(meeting, staff):
    end_term(HELD)
    rival = propose(meeting, person="Ali Bagheri")
    first = appoint(meeting)
    with pytest.raises(ValidationError, match="has already ended"):
        services.adopt_decision(decision=rival, by=None)

    services.revoke_decision(decision=first, by=staff, why="Mistake")
    services.adopt_decision(decision=rival, by=None)

    assert find_seat("Bagheri").valid_from == HELD + DAY


def test_late_start_extends_no_term(meeting):
    end_term(HELD)

    with pytest.raises(ValidationError, match="has already ended"):
        propose(meeting, valid_from=HELD + 2 * DAY)


@pytest.mark.parametrize("is_released", [True, False])
@pytest.mark.parametrize("shift", [7 * DAY, DAY, -DAY])
def test_redated_appointment_can_be_revoked(meeting, staff, is_released, shift):
    decision = appoint(meeting, is_released=is_released)
    start = find_seat("Nasrin").valid_from + shift

    correct_meeting_date(meeting=meeting, held_on=HELD + shift, reason="Typo", by=staff)
    assert changeover() == (start - DAY, start)
    assert open_findings("council.first_days") == []

    services.revoke_decision(decision=decision, by=staff, why="Mistake")
    assert find_seat("Sara").valid_to is None


def test_expiring_term_follows_two_corrections(meeting, staff):
    end_term(HELD)
    appoint(meeting)

    for day in (HELD + 3 * DAY, HELD - 3 * DAY):
        correct_meeting_date(meeting=meeting, held_on=day, reason="Typo", by=staff)

    assert changeover() == (HELD - 3 * DAY, HELD - 2 * DAY)


def test_start_that_staff_moved_stays(staff_client, meeting, staff):
    appoint(meeting)
    submit_form(staff_client, seat_url(find_seat("Nasrin")), {"valid_from": HELD + 9 * DAY}).accepted()

    correct_meeting_date(meeting=meeting, held_on=HELD - DAY, reason="Typo", by=staff)

    assert find_seat("Nasrin").valid_from == HELD + 9 * DAY


def test_upgrade_step_frees_a_stored_appointment(staff_client, meeting):
    appoint(meeting, is_released=True)
    submit_form(staff_client, seat_url(find_seat("Nasrin")), {"valid_from": HELD + DAY}).accepted()
    assert "Finalise with a note" in finalise(staff_client).text

    submit_form(staff_client, seat_url(find_seat("Sara")), {"valid_to": HELD}).accepted()

    assert finalise(staff_client).status == 200
    assert meeting.minutes.document["quorum"]["present"] == 5


def attend_later_meeting():
    return hold(meeting_in(weeks=4), present=5)


def test_late_appointment_lists_later_minutes_until_corrected(meeting, staff):
    later = attend_later_meeting()
    publish(later)

    appoint(meeting)

    [finding] = open_findings(FORMER_MEMBERS)
    assert finding.problem.endswith("count Sara Ahmadi, whose seat had ended on 15 May 2024.")
    services.add_correction(meeting=later, text="Sara Ahmadi was no longer a member.", by=staff)
    assert open_findings(FORMER_MEMBERS) == []


def test_minutes_finalised_after_the_appointment_are_not_listed(meeting):
    later = attend_later_meeting()
    appoint(meeting)

    publish(hold(later, present=5))

    assert open_findings(FORMER_MEMBERS) == []


def test_minutes_that_mark_the_member_absent_are_not_listed(meeting):
    later = attend_later_meeting()
    later.attendances.filter(seat=find_seat("Sara")).update(status="absent")
    publish(later)

    appoint(meeting)

    assert open_findings(FORMER_MEMBERS) == []


def test_minutes_within_the_term_are_not_listed(meeting):
    publish(meeting)

    appoint(attend_later_meeting())

    assert open_findings(FORMER_MEMBERS) == []


def test_appointment_by_correspondence_starts_at_once():
    voting_by_mail.members()

    assert SeatElection(decision=voting_by_mail.proposal()).first_day(HELD) == HELD
