"""“Records to review” reads many meetings at once, and keeps them apart."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from council import services
from council.hooks import meeting_checks
from council.models import Interest
from tests.council.build_council import proposal
from tests.council.build_proposals import hold, meeting_in, publish
from tests.support.close_vote import find_seat, hold_meeting

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]


def decide(meeting, by):
    return services.adopt_decision(decision=proposal(meeting, votes_for=2, votes_against=1), by=by)


def count_queries():
    with CaptureQueriesContext(connection) as queries:
        assert list(meeting_checks.contradicted_decisions()) == []
    return len(queries)


def test_more_meetings_cost_no_query(staff):
    first = hold_meeting()
    decide(first, staff)
    publish(first)
    for_one = count_queries()

    for weeks in (1, 2):
        later = hold(meeting_in(weeks), present=3)
        decide(later, staff)
        publish(later)

    assert count_queries() == for_one


def test_each_finding_is_of_its_own_meeting(staff, monkeypatch):
    monkeypatch.setattr("council.services.meetings.require_agreement", lambda *_args, **_kwargs: "")
    monkeypatch.setattr(meeting_checks, "MINUTES_AT_ONCE", 2)
    meetings = [hold_meeting(), hold(meeting_in(1), present=3), hold(meeting_in(2), present=3)]
    _sound, absent, interested = [decide(meeting, staff) for meeting in meetings]
    sara = find_seat("Sara")
    meetings[1].attendances.filter(seat=sara).update(status="absent")
    Interest.objects.create(agenda_item=interested.agenda_item, attendance=meetings[2].attendances.get(seat=sara))
    for meeting in meetings:
        publish(meeting)

    second, third = meeting_checks.contradicted_decisions()

    assert second.url.endswith(f"/{meetings[1].pk}/correct/?decision={absent.pk}")
    assert "no longer recorded as present" in second.problem
    assert third.url.endswith(f"/{meetings[2].pk}/correct/?decision={interested.pk}")
    assert "an interest" in third.problem
