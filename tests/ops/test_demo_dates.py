"""The live demo's calendar and its progress curve, on every day of many years."""

import datetime as dt
from types import SimpleNamespace

import pytest

from actionplans.domain.progress.arithmetic import planned_share
from actionplans.models import ActionPlan
from council.models import ProgramYear
from ops.demo import content, dates
from ops.demo.plans import activity_of
from ops.demo.progress import ON_TIME, percent_done
from ops.loading.council import DataFile
from persian.jalali import month_ends, to_gregorian, to_jalali, year_bounds, year_of
from tests.ops.loading.build_files import KHUZESTAN


def days_of(first_year, last_year):
    first, last = year_bounds(first_year)[0], year_bounds(last_year)[1]
    return [first + dt.timedelta(days=number) for number in range((last - first).days + 1)]


@pytest.mark.parametrize(
    ("today", "years"),
    [
        ((1403, 12, 30), []),
        ((1404, 1, 1), [1404, 1405]),
        ((1405, 12, 29), [1404, 1405, 1406]),
        ((1409, 12, 29), [1404, 1405, 1406, 1407, 1408, 1409, 1410]),
        ((1410, 1, 1), [1405, 1406, 1407, 1408, 1409, 1410, 1411]),
    ],
)
def test_the_years_reach_next_year_and_fit_a_programme_of_ten(today, years):
    assert dates.years_to_add(1403, 3, to_gregorian(*today)) == years


def test_on_every_day_last_month_is_reported_in_a_year_that_is_still_open():
    for today in days_of(1405, 1413):
        end = dates.last_month_end(today)
        year, month, _day = to_jalali(end)

        assert list(dates.report_days(year, today).items())[-1] == (month, end), today
        assert today < dates.closing_day(to_jalali(dates.last_report_day(today))[0]), today


def test_on_every_day_the_next_meeting_is_on_a_working_day_next_week_in_a_year_of_the_programme():
    for today in days_of(1404, 1413):
        day = dates.next_week(today)

        assert (day.weekday() in dates.WEEKEND, 7 <= (day - today).days <= 9) == (False, True), today
        assert year_of(day) in dates.years_to_add(1403, 3, today), today


def test_a_row_moves_by_whole_years_and_30_esfand_becomes_the_29th():
    row = {"opens": to_gregorian(1403, 12, 30), "closes": to_gregorian(1404, 1, 10), "title": "kept"}

    assert dates.moved_to(1405, row, "opens", "closes") == {
        "opens": to_gregorian(1405, 12, 29),
        "closes": to_gregorian(1406, 1, 10),
        "title": "kept",
    }


@pytest.mark.parametrize("number", [1404, 1405, 1406])
def test_work_is_uneven_and_never_falls(number):
    year, days, leads = ProgramYear(year=number), month_ends(number), []
    for plan in DataFile(KHUZESTAN / content.LIVE_FILE, content.LIVE).content["plan"]:
        for row in (activity_of(year, activity) for activity in plan["activity"]):
            row.plan = ActionPlan(year=year, number=plan["number"])
            schedule = SimpleNamespace(start=row.start, finish=row.finish, is_milestone=False)
            done = {day: percent_done(row, day, ON_TIME) for day in days}
            assert list(done.values()) == sorted(done.values())
            leads += [done[day] - 100 * planned_share(schedule, day) for day in days if row.start < day < row.finish]
    assert sum(abs(lead) < 1 for lead in leads) < len(leads) / 4
    assert min(leads) < -10
    assert max(leads) > 5
    assert sum(leads) < 0
