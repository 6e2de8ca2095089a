"""Which days a quarter, a month and “since the last meeting” stand for. Today is 22 Dey 1405."""

import datetime as dt
from decimal import Decimal
from itertools import pairwise
from zoneinfo import ZoneInfo

import pytest
from django.utils import timezone

from actionplans.models import ActionPlan
from council.models import Meeting
from editions.domain.periods import days_since_meeting, months, quarters, year_reported_at
from persian.jalali import to_gregorian, today
from tests.support import build

pytestmark = pytest.mark.django_db
TEHRAN = ZoneInfo("Asia/Tehran")


def day(month, number, year=1405):
    return to_gregorian(year, month, number)


def moment(on, hour=12, minute=0):
    return dt.datetime.combine(on, dt.time(hour, minute), TEHRAN)


def approved_activity(year):
    plan = build.plan(1, Decimal(100), year=year)
    activity = build.activity(plan, Decimal(100), start=year.start, finish=year.end)
    build.approve(plan, build.adopted_decision())
    return activity


@pytest.fixture
def year():
    return build.year(1405)


@pytest.fixture
def activity(year):
    return approved_activity(year)


@pytest.fixture
def previous(year):
    """Held on 10 Azar at ten."""
    return build.meeting(year=year, held_on=day(9, 10), starts_at=dt.time(10))


@pytest.mark.parametrize("periods", [quarters, months])
@pytest.mark.parametrize("number", [1403, 1404])  # 1403 is a leap year
def test_calendar_periods_fill_the_year(periods, number):
    year = build.year(number)
    found = periods(year)

    assert (found[0].first, found[-1].end) == (year.start, year.end)
    assert {(later.first - earlier.end).days for earlier, later in pairwise(found)} == {1}


def test_running_quarter_ends_today(year):
    assert (quarters(year)[3].first, quarters(year)[3].last) == (day(10, 1), today())


def test_quarter_finishes_at_midnight_in_tehran(year, time_machine):
    time_machine.move_to(moment(day(9, 30), 23, 58).timestamp())
    assert not quarters(year)[2].is_finished

    time_machine.move_to(moment(day(10, 1), 0, 1).timestamp())
    assert quarters(year)[2].is_finished


def test_without_a_meeting_it_begins_at_nowruz(year):
    assert days_since_meeting(year) == (year.start, today())


def test_it_begins_after_the_last_meeting(year, previous, activity):
    build.meeting(year=year, held_on=day(5, 1))
    build.entry(activity, as_of=day(8, 30), recorded_at=moment(day(9, 9)))

    assert days_since_meeting(year) == (day(9, 11), today())


def test_it_reaches_back_to_the_oldest_late_report(year, previous, activity):
    build.entry(activity, as_of=day(8, 30), recorded_at=moment(day(9, 12)))
    build.entry(activity, as_of=day(7, 30), recorded_at=moment(day(9, 20)))

    assert days_since_meeting(year)[0] == day(7, 30)


def test_later_report_does_not_shorten_it(year, previous, activity):
    build.entry(activity, as_of=day(9, 30), recorded_at=moment(day(10, 2)))

    assert days_since_meeting(year)[0] == day(9, 11)


@pytest.mark.parametrize(("hour", "first"), [(9, day(9, 11)), (11, day(8, 30))])
def test_report_entered_on_the_meetings_day(year, previous, activity, hour, first):
    build.entry(activity, as_of=day(8, 30), recorded_at=moment(day(9, 10), hour))

    with timezone.override("UTC"):
        assert days_since_meeting(year)[0] == first


@pytest.mark.parametrize(
    ("entered", "first"), [(moment(day(9, 9), 23, 50), day(9, 11)), (moment(day(9, 10), 0, 10), day(8, 30))]
)
def test_without_a_start_time_the_whole_day_counts(year, activity, entered, first):
    build.meeting(year=year, held_on=day(9, 10))
    build.entry(activity, as_of=day(8, 30), recorded_at=entered)

    assert days_since_meeting(year)[0] == first


@pytest.mark.parametrize("is_withdrawn", [False, True])
def test_returned_or_withdrawn_report_is_ignored(year, previous, activity, is_withdrawn):
    entry = build.entry(activity, as_of=day(7, 30), recorded_at=moment(day(9, 20)))
    build.verification(entry, "returned", reason="Wrong plan", is_undo=is_withdrawn)

    assert days_since_meeting(year)[0] == day(9, 11)


def test_report_after_a_stop_is_ignored(year, previous, activity):
    build.entry(activity, as_of=day(7, 30), recorded_at=moment(day(9, 20)))
    stopped = {"state": "stopped", "stopped_by": build.adopted_decision(), "stopped_on": day(7, 1)}
    ActionPlan.objects.filter(pk=activity.plan_id).update(**stopped)

    assert days_since_meeting(year)[0] == day(9, 11)


def test_last_years_late_report_is_ignored(year, previous):
    build.entry(approved_activity(build.year(1404)), as_of=day(12, 29, 1404), recorded_at=moment(day(9, 20)))

    assert days_since_meeting(year)[0] == day(9, 11)


@pytest.mark.parametrize("state", [Meeting.State.CANCELLED, Meeting.State.DRAFT, Meeting.State.CALLED])
def test_meeting_that_was_not_held_is_ignored(year, previous, state):
    build.meeting(year=year, held_on=day(10, 5), state=state)

    assert days_since_meeting(year)[0] == day(9, 11)


def test_first_call_without_a_quorum_is_ignored(year, previous):
    first_call = build.meeting(year=year, held_on=day(10, 5))
    second_call = build.meeting(year=year, held_on=day(10, 12), call=2)
    build.agenda_item(second_call, carried_from=build.agenda_item(first_call))

    assert days_since_meeting(year, second_call) == (day(9, 11), day(10, 12))


def test_years_first_meeting_stops_at_nowruz(year):
    build.meeting(year=build.year(1404), held_on=day(11, 20, 1404))
    first = build.meeting(year=year, held_on=day(2, 15))

    assert days_since_meeting(year, first) == (year.start, day(2, 15))


def test_todays_meeting_is_not_the_last_one(year, previous):
    meeting = build.meeting(year=year, held_on=today())

    assert days_since_meeting(year) == (day(9, 11), today())
    assert days_since_meeting(year, meeting) == (day(9, 11), today())


def test_coming_meeting_ends_today(year, previous):
    meeting = build.meeting(year=year, held_on=day(11, 5), state=Meeting.State.CALLED)

    assert days_since_meeting(year, meeting) == (day(9, 11), today())


def test_coming_meeting_after_todays_has_one_day(year):
    build.meeting(year=year, held_on=today())
    meeting = build.meeting(year=year, held_on=day(11, 5), state=Meeting.State.CALLED)

    assert days_since_meeting(year, meeting) == (today(), today())


def test_past_meeting_keeps_its_period(year, previous, activity):
    meeting = build.meeting(year=year, held_on=day(10, 5))
    build.meeting(year=year, held_on=day(10, 15))
    build.entry(activity, as_of=day(8, 30), recorded_at=moment(day(10, 5), 23, 50))
    build.entry(activity, as_of=day(6, 31), recorded_at=moment(day(10, 6), 0, 10))

    assert days_since_meeting(year, meeting) == (day(8, 30), day(10, 5))


def test_meeting_after_its_year_ends_with_the_year():
    year = build.year(1404)
    build.meeting(year=year, held_on=day(11, 20, 1404))
    first = build.meeting(year=year, held_on=day(1, 20))
    second = build.meeting(year=year, held_on=day(2, 20))

    assert days_since_meeting(year, first) == (day(11, 21, 1404), year.end)
    assert days_since_meeting(year, second) == (year.end, year.end)


def test_meeting_hears_of_its_own_year(year, previous):
    build.year(1404)

    assert year_reported_at(previous) == year


def test_planning_meeting_hears_of_the_year_before():
    earlier = build.year(1404)
    meeting = build.meeting(year=build.year(1405, state="planning"), held_on=day(1, 20))

    assert year_reported_at(meeting) == earlier


def test_meeting_before_nowruz_hears_of_the_year_before(year):
    earlier = build.year(1404)

    assert year_reported_at(build.meeting(year=year, held_on=day(12, 20, 1404))) == earlier
