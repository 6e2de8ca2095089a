"""A meeting that lacked its quorum is called again on another day, with what it left open."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from pytest_django.asserts import assertContains, assertNotContains

from council import services
from council.domain.minutes.canonical import call_facts
from council.models import AgendaItem, Decision, Meeting, Vote
from council.services.early_start import can_hold_today, hold_today
from persian.jalali import format_day
from tests.council.build_council import ready
from tests.support import build
from tests.support.forms import submit_form
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db

NEXT_WEEK = dt.timedelta(days=7)


def missed(present=3, **fields):
    """A proposal at a held meeting to which so many of seven came; the others are recorded as absent."""
    decision = ready(7, present, **fields)
    meeting = decision.agenda_item.meeting
    services.prefill_attendance(meeting=meeting)
    meeting.attendances.filter(status="unknown").update(status="absent")
    return decision, meeting


def test_the_facilitator_calls_a_second_time_from_the_editor_and_the_proposal_goes_along(client, facilitator):
    decision, meeting = missed(4, votes_for=4)
    build.agenda_item(meeting, title="گزارش", state="done")
    Vote.objects.create(decision=decision, seat=meeting.attendances.first().seat, choice="for")
    client.force_login(facilitator)
    page = reverse("admin:council_meeting_second_call", args=[meeting.pk])
    assertContains(client.get(reverse("admin:council_meeting_board", args=[meeting.pk])), f'href="{page}"')

    opened = client.post(page, {"held_on": format_day(meeting.held_on + NEXT_WEEK)}, follow=True)

    second = Meeting.objects.get(call=2)
    [item] = second.agenda.all()
    decision.refresh_from_db()
    assertContains(opened, decision.text)
    assert (second.held_on, second.number, second.state) == (meeting.held_on + NEXT_WEEK, meeting.number + 1, "draft")
    assert (decision.agenda_item, decision.votes_for, decision.votes.count()) == (item, None, 0)
    assert AgendaItem.objects.get(pk=item.carried_from_id).state == "postponed"


def test_the_second_meeting_decides_with_the_quorum_of_the_second_call(facilitator):
    decision, meeting = missed(4, by_consensus=True)
    services.settle_decision(decision=decision, state="deferred", by=facilitator)
    second = services.call_second_time(meeting=meeting, held_on=meeting.held_on + NEXT_WEEK, by=facilitator)
    services.move_meeting(meeting=second, state="held", by=facilitator)
    for row in meeting.attendances.filter(status="present"):
        build.attendance(second, row.seat)
    Decision.objects.update(by_consensus=True)

    adopted = services.adopt_decision(decision=Decision.objects.get(), by=facilitator)

    assert adopted.state == "adopted"
    services.move_meeting(meeting=meeting, state="confirmed", by=facilitator)


def test_a_second_call_cannot_be_moved_to_the_day_of_the_first(facilitator, english):
    _decision, first = missed()
    second = services.call_second_time(meeting=first, held_on=first.held_on + NEXT_WEEK, by=facilitator)

    with time_machine.travel(dt.datetime.combine(first.held_on, dt.time(9), dt.UTC)) as clock:
        assert not can_hold_today(second)
        with pytest.raises(ValidationError, match="later date than the first"):
            hold_today(meeting=second, by=facilitator)
        second.held_on = first.held_on
        with pytest.raises(ValidationError, match="later date than the first"):
            second.clean()
        clock.shift(dt.timedelta(days=1))
        assert hold_today(meeting=second, by=facilitator).state == "held"


def test_a_meeting_with_a_quorum_is_not_called_a_second_time(client, facilitator):
    _decision, meeting = missed(5)
    client.force_login(facilitator)
    page = reverse("admin:council_meeting_second_call", args=[meeting.pk])
    assertNotContains(client.get(reverse("admin:council_meeting_board", args=[meeting.pk])), page)

    refused = client.post(page, {"held_on": format_day(meeting.held_on + NEXT_WEEK)})

    assert (refused.status_code, Meeting.objects.count()) == (422, 1)


def test_a_day_that_cannot_be_is_refused_at_its_box_and_stays_there(client, facilitator):
    _decision, meeting = missed()
    client.force_login(facilitator)
    page = reverse("admin:council_meeting_second_call", args=[meeting.pk])

    for day in ("1403/13/40", format_day(meeting.held_on)):
        refused = client.post(page, {"held_on": day})
        assert list(refused.context["form"].errors) == ["held_on"]
        assertContains(refused, f'value="{day}"', status_code=422)

    assertContains(refused, "باید بعد از نوبت اول باشد", status_code=422)
    assert Meeting.objects.count() == 1


def test_who_was_there_is_recorded_first(facilitator):
    meeting = ready(7, 3).agenda_item.meeting

    with pytest.raises(services.meetings.ValidationError):
        services.call_second_time(meeting=meeting, held_on=meeting.held_on + NEXT_WEEK, by=facilitator)


def cancelled_second(first, by, weeks=1):
    second = services.call_second_time(meeting=first, held_on=first.held_on + weeks * NEXT_WEEK, by=by)
    return services.move_meeting(meeting=second, state="cancelled", by=by, why="Snow")


def offers_second_call(client, meeting):
    page = client.get(reverse("admin:council_meeting_board", args=[meeting.pk]))
    return reverse("admin:council_meeting_second_call", args=[meeting.pk]) in page.text


@pytest.mark.parametrize("start", ["first", "cancelled", "cancelled after final minutes"])
def test_cancelled_second_call_is_issued_again(desk, facilitator, start):
    decision, first = missed()
    cancelled_second(first, facilitator)
    cancelled = cancelled_second(first, facilitator, weeks=2)
    if "final" in start:
        services.move_meeting(meeting=first, state="confirmed", by=facilitator)
    origin = first if start == "first" else cancelled
    assert offers_second_call(desk, origin)

    day = first.held_on + 3 * NEXT_WEEK
    submit_form(desk, reverse("admin:council_meeting_second_call", args=[origin.pk]), {"held_on": format_day(day)})
    decision.refresh_from_db()
    again = decision.agenda_item.meeting

    assert (again.call, again.held_on, again.state) == (2, day, "draft")
    assert again.is_too_early_on(first.held_on)
    assert not offers_second_call(desk, first)
    assert not offers_second_call(desk, cancelled)
    with pytest.raises(ValidationError):
        services.call_second_time(meeting=origin, held_on=day, by=facilitator)


def test_repeated_second_call_names_the_first(facilitator):
    _decision, first = missed()
    cancelled = cancelled_second(first, facilitator)
    build.meeting(held_on=first.held_on + NEXT_WEEK)
    again = services.call_second_time(meeting=cancelled, held_on=first.held_on + 2 * NEXT_WEEK, by=facilitator)

    assert call_facts(again) == {"first_call": first.held_on.isoformat()}


def test_repeated_second_call_takes_the_newest_papers(facilitator):
    _decision, first = missed()
    second = services.call_second_time(meeting=first, held_on=first.held_on + NEXT_WEEK, by=facilitator)
    services.add_file(meeting=second, upload=SimpleUploadedFile("map.pdf", PDF), by=facilitator)
    services.move_meeting(meeting=second, state="cancelled", by=facilitator, why="Snow")
    again = services.call_second_time(meeting=first, held_on=first.held_on + NEXT_WEEK, by=facilitator)

    assert again.files.get().file.name == "map.pdf"


def test_nothing_left_needs_no_second_call(desk, facilitator):
    _decision, first = missed()
    cancelled = cancelled_second(first, facilitator)
    services.move_to_meeting(item=cancelled.agenda.get(), meeting=build.meeting(state="draft"), by=facilitator)

    assert not offers_second_call(desk, cancelled)
