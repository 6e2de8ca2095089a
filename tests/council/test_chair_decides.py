"""At a tie the chair's own vote decides: by name, or as the secretary says; frozen and shown with the decision."""

import json

import pytest

from council.models import CouncilRule, Meeting, Vote
from council.services import adopt_decision, move_meeting
from editions.domain.document import edition_document
from editions.models import YearEdition
from tests.council.build_council import council, held_meeting, proposal
from tests.council.editing import decide, post, send, text_of
from tests.council.pdf_text import text_of as words_of_pdf
from tests.support import build

pytestmark = pytest.mark.django_db
DECIDED = "آرا برابر بود؛ رأی موافق رئیس تعیین‌کننده شد"


def tied(voters=8, **fields):
    """A proposal at a meeting of so many, the chair among them, under the rule that lets the chair decide."""
    build.rule(chair_casting_vote=True)
    seats = council(voters)
    return proposal(held_meeting(seats), by_consensus=False, **fields), seats


def by_name(decision, seats, chair):
    """Half vote for it and half against, the chair on the side that is said."""
    other = {"for": "against", "against": "for"}[chair]
    half = len(seats) // 2
    choices = [chair] * half + [other] * half
    boxes = {f"dec-{decision.pk}-vote-{seat.pk}": choice for seat, choice in zip(seats, choices, strict=True)}
    return {f"dec-{decision.pk}-mode": "n"} | boxes


def refused(client, decision, **fields):
    response = send(client, decision.agenda_item.meeting, act=f"adopt-{decision.pk}", **fields)
    decision.refresh_from_db()
    assert (response.status_code, decision.state, decision.snapshot) == (422, "proposed", None)
    return response.context["board"].decision(decision.pk).errors


def test_a_tie_by_name_with_the_chair_against_is_not_adopted(desk):
    decision, seats = tied()

    assert refused(desk, decision, **by_name(decision, seats, "against")) == [
        "۴ رأی موافق و ۴ رأی مخالف، و رئیس رأی مخالف داده است: پیشنهاد را ردشده ثبت کنید."
    ]


def test_a_tie_by_name_with_the_chair_for_it_is_adopted_and_frozen(desk):
    decision, seats = tied()

    post(desk, decision.agenda_item.meeting, act=f"adopt-{decision.pk}", **by_name(decision, seats, "for"))

    decision.refresh_from_db()
    assert (decision.number, decision.chair_vote, decision.snapshot["chair_vote"]) == ("1403/01-01", "for", "for")


def test_a_chair_who_abstained_by_name_has_decided_nothing(desk):
    decision, seats = tied(voters=3)
    for seat, choice in zip(seats, ("abstain", "for", "against"), strict=True):
        Vote.objects.create(decision=decision, seat=seat, choice=choice)

    assert refused(desk, decision) == [
        "۱ رأی موافق و ۱ رأی مخالف. در تساوی آرا، رأی رئیس تعیین‌کننده است. رأی رئیس را وارد کنید."
    ]


def test_with_counted_votes_the_secretary_is_asked_how_the_chair_voted(desk):
    decision, _seats = tied()
    name = f"dec-{decision.pk}"
    meeting = decision.agenda_item.meeting

    assert refused(desk, decision, **{f"{name}-for": "۴", f"{name}-against": "۴"}) == [
        "۴ رأی موافق و ۴ رأی مخالف. در تساوی آرا، رأی رئیس تعیین‌کننده است. رأی رئیس را وارد کنید."
    ]
    assert len(refused(desk, decision, **{f"{name}-chair": "against"})) == 1
    post(desk, meeting, act=f"adopt-{decision.pk}", **{f"{name}-chair": "for"})

    decision.refresh_from_db()
    assert (decision.number, decision.snapshot["chair_vote"]) == ("1403/01-01", "for")


def test_a_word_about_the_chair_is_dropped_where_there_is_no_tie():
    decision, _seats = tied(votes_for=5, votes_against=3, chair_vote="against")

    decision = adopt_decision(decision=decision, by=None)

    assert decision.chair_vote is None
    assert "chair_vote" not in decision.snapshot


def test_where_the_rule_of_the_day_gives_no_casting_vote_a_tie_is_no_majority(desk):
    decision, seats = tied()
    CouncilRule.objects.update(chair_casting_vote=False)

    assert refused(desk, decision, **by_name(decision, seats, "for")) == ["اکثریت به دست نیامده است: ۴ موافق، ۴ مخالف."]


def test_a_rejected_proposal_keeps_its_votes_and_how_the_chair_decided(desk):
    decision, _seats = tied()
    typed = {"for": "4", "against": "4"}

    decide(desk, decision, "reject", chair="for", **typed)
    decision.refresh_from_db()
    assert decision.state == "proposed"
    decide(desk, decision, "reject", chair="against", **typed)

    decision.refresh_from_db()
    assert (decision.state, decision.votes_for, decision.chair_vote) == ("rejected", 4, "against")


def published(decision, by):
    meeting = decision.agenda_item.meeting
    for state in (Meeting.State.CONFIRMED, Meeting.State.PUBLISHED):
        meeting = move_meeting(meeting=meeting, state=state, by=by)
    return meeting


def test_the_tie_stands_on_page_minutes_pdf_and_in_the_open_data(client, staff):
    decision, _seats = tied(votes_for=4, votes_against=4, chair_vote="for")
    decision = adopt_decision(decision=decision, by=None)
    meeting = published(decision, staff)

    page = client.get(f"/council/decisions/{decision.slug}/")
    minutes = client.get(f"/council/meetings/{meeting.key}/")
    pdf = client.get(f"/en/council/meetings/{meeting.key}/minutes.pdf")
    row = client.get(f"/api/v1/decisions/{decision.slug}").json()

    assert DECIDED in text_of(page)
    assert DECIDED in text_of(minutes)
    assert "the vote was tied; the chair’s casting vote was in favour" in words_of_pdf(pdf.content)
    assert row["chair_vote"] == "for"


def test_an_annual_report_records_the_casting_vote():
    year = build.year()
    build.rule(chair_casting_vote=True)
    meeting = held_meeting(council(2), year=year)
    edition = YearEdition(year=year, number=1, as_of=year.end)

    def frozen():
        return edition_document(edition, lambda _is_sample: ("", 0))

    adopt_decision(decision=proposal(meeting, votes_for=2, votes_against=0), by=None)
    adopt_decision(decision=proposal(meeting, votes_for=1, votes_against=1, chair_vote="for"), by=None)

    document = json.loads(json.dumps(frozen()))
    assert document["decisions"][1]["votes"] == {"for": 1, "against": 1, "abstain": 0, "chair": "for"}
