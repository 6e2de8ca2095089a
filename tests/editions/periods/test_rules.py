"""A period's change is printed only between like figures."""

from decimal import Decimal

import pytest

from editions.documents.interim.caption import caption
from editions.documents.interim.changes import Reason, plan_change, year_change
from tests.editions.periods.build_periods import (
    AUTUMN,
    QUARTERS,
    SPRING,
    SUMMER,
    all_texts,
    decided,
    detailed_texts,
    document_of,
    pair,
    period_of,
    reported,
    stop,
    verified,
    work,
)
from tests.reports.build_year import day
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def changes(days):
    """The change or the reasons of each plan, then of the year."""
    period = period_of(days)
    found = [*(plan_change(period, plan) for plan in period.plans), year_change(period)]
    return [list(change.reasons) or change.points_text for change in found]


@pytest.mark.parametrize("record", [reported, verified])
def test_quarters_add_up_to_the_year(record):
    first = work("33.33")
    second = work("66.67")
    for (_first, last), one, other in zip(QUARTERS, ("10.04", "33.35", "61.17", 90), (7, "41.06", 40, 77), strict=True):
        record(first, one, last)
        record(second, other, last)

    quarters = [changes(days) for days in QUARTERS]

    sums = [sum(Decimal(text.replace("−", "-")) for text in column) for column in zip(*quarters, strict=True)]
    assert sums == [Decimal(90), Decimal(77), Decimal("81.3")]
    assert changes((day(1, 1), day(12, 30))) == ["+90.0", "+77.0", "+81.3"]


def test_both_days_count():
    activity = work()
    reported(activity, 10, day(6, 31))
    reported(activity, 15, day(7, 1))
    reported(activity, 40, day(9, 30))
    reported(activity, 90, day(10, 1))

    assert changes(AUTUMN) == ["+30.0", "+30.0"]
    assert changes((day(7, 1), day(7, 1))) == ["+5.0", "+5.0"]


def test_late_entry_joins_its_own_quarter():
    activity = work()
    reported(activity, 10, day(3, 31))
    reported(activity, 60, day(9, 30))
    assert changes(AUTUMN) == ["+50.0", "+50.0"]

    reported(activity, 35, day(6, 31))

    assert changes(SUMMER) == ["+25.0", "+25.0"]
    assert changes(AUTUMN) == ["+25.0", "+25.0"]


def test_change_follows_the_supervisors_figure():
    activity = work()
    verified(activity, 30, day(6, 31))
    reported(activity, 70, day(9, 30), verified=Decimal(25))

    assert changes(AUTUMN) == ["−5.0", "−5.0"]


def test_waiting_report_gives_no_change():
    activity = work()
    verified(activity, 30, day(6, 31))
    reported(activity, 70, day(9, 30))

    assert changes(AUTUMN) == [[Reason.AWAITING], [Reason.AWAITING]]
    for text in all_texts(document_of(AUTUMN)):
        assert "eport awaits verification" in text
        assert "30.0%" in text
        assert "points in this period" not in text


def test_one_waiting_activity_is_enough():
    one, other = pair()
    verified(one, 30, day(6, 31))
    reported(other, 70, day(7, 30))
    verified(one, 50, day(9, 30))

    assert changes(AUTUMN) == [[Reason.AWAITING], [Reason.AWAITING]]


def test_superseded_waiting_report_is_no_obstacle():
    activity = work()
    verified(activity, 30, day(6, 31))
    reported(activity, 40, day(7, 30))
    verified(activity, 70, day(9, 30))

    assert changes(AUTUMN) == ["+40.0", "+40.0"]


def test_unverified_plan_waits_beside_verified_ones():
    checked = work(50)
    waiting = work(50, start=day(7, 1))
    verified(checked, 30, day(6, 31))
    verified(checked, 50, day(9, 30))
    reported(waiting, 40, day(9, 30))

    assert changes(AUTUMN) == ["+20.0", [Reason.AWAITING], [Reason.AWAITING]]


def test_first_verification_gives_no_change():
    activity = work()
    reported(activity, 60, day(6, 31))
    verified(activity, 50, day(9, 30))

    assert changes(AUTUMN) == [[Reason.FIRST_VERIFIED], [Reason.FIRST_VERIFIED]]
    for text in all_texts(document_of(AUTUMN)):
        assert "60.0%" in text
        assert "50.0%" in text


def test_first_verification_of_another_plan_counts():
    reported(work(50), 60, day(6, 31))
    verified(work(50, start=day(7, 1)), 20, day(9, 30))

    assert changes(AUTUMN) == [[Reason.NO_REPORT], "+20.0", [Reason.FIRST_VERIFIED]]


@pytest.mark.parametrize("month", [2, 5], ids=["outdated", "current"])
def test_summers_waiting_work_is_not_autumns(month):
    activity = work()
    verified(activity, 10, day(month, 31))
    reported(activity, 60, day(6, 31))
    verified(activity, 70, day(9, 30))

    assert changes(AUTUMN) == [[Reason.VERIFIED_LATE], [Reason.VERIFIED_LATE]]


def test_one_activitys_waiting_work_is_enough():
    one, other = pair()
    verified(one, 90, day(6, 31))
    reported(other, 60, day(6, 31))
    verified(other, 60, day(9, 30))

    assert changes(AUTUMN) == [[Reason.VERIFIED_LATE], [Reason.VERIFIED_LATE]]


def test_report_that_still_waits_is_in_neither_figure():
    one, other = pair()
    verified(one, 50, day(6, 31))
    reported(other, 60, day(6, 31))
    verified(one, 70, day(9, 30))

    assert changes(AUTUMN) == ["+10.0", "+10.0"]


def test_waiting_report_of_the_same_figure_is_harmless():
    activity = work()
    verified(activity, 40, day(5, 31))
    reported(activity, 40, day(6, 31))
    verified(activity, 70, day(9, 30))

    assert changes(AUTUMN) == ["+30.0", "+30.0"]


def test_late_start_claims_no_change():
    reported(work(), "68.9", day(9, 30))

    document = document_of(AUTUMN)

    assert changes(AUTUMN) == [[Reason.NO_EARLIER_REPORT], [Reason.NO_EARLIER_REPORT]]
    for text in [*all_texts(document), caption(document)]:
        assert "Work that was due earlier was first reported in this period." in text
        assert "+68.9" not in text


def test_one_late_start_spoils_the_years_change():
    steady = work(50)
    reported(steady, 30, day(6, 31))
    reported(steady, 50, day(9, 30))
    reported(work(50), 70, day(9, 30))

    assert changes(AUTUMN) == ["+20.0", [Reason.NO_EARLIER_REPORT], [Reason.NO_EARLIER_REPORT]]


@pytest.mark.parametrize("record", [reported, verified])
def test_lapse_is_not_one_months_work(record):
    activity = work()
    record(activity, 5, day(2, 31))
    record(activity, 70, day(9, 30))

    assert changes((day(9, 1), day(9, 30))) == [[Reason.OUTDATED], [Reason.OUTDATED]]


@pytest.mark.parametrize("record", [reported, verified])
@pytest.mark.parametrize(("percent", "expected"), [(90, [Reason.OUTDATED]), (5, "+5.0")])
def test_one_activitys_lapse_counts_if_it_moved(record, percent, expected):
    steady, lapsed = pair()
    record(lapsed, 5, day(1, 31))
    record(steady, 80, day(8, 30))
    record(steady, 90, day(9, 30))
    record(lapsed, percent, day(9, 30))

    assert changes((day(9, 1), day(9, 30))) == [expected, expected]


def test_old_zero_before_the_start_is_no_lapse():
    steady, later = pair(start=day(7, 1))
    reported(later, 0, day(1, 31))
    reported(steady, 50, day(6, 31))
    reported(later, 40, day(9, 30))

    assert changes(AUTUMN) == ["+20.0", "+20.0"]


def test_springs_activity_is_not_autumns_work():
    one, other = pair(finish=day(3, 31))
    reported(one, 5, day(6, 30))
    reported(other, 100, day(9, 30))

    assert changes(AUTUMN) == [[Reason.NO_EARLIER_REPORT], [Reason.NO_EARLIER_REPORT]]


def test_activity_that_had_just_begun_owed_no_report():
    one, other = pair(start=day(6, 25))
    reported(one, 50, day(6, 31))
    reported(other, 40, day(9, 30))

    assert changes(AUTUMN) == ["+20.0", "+20.0"]


def test_finished_plan_lacks_no_report():
    reported(work(), 100, day(6, 31))

    assert changes(AUTUMN)[0] == [Reason.FINISHED]


def test_work_that_starts_in_the_period_has_a_change():
    reported(work(start=day(7, 1)), 40, day(9, 30))

    assert changes(AUTUMN) == ["+40.0", "+40.0"]


def test_amended_activity_weights_give_no_change():
    one, other = pair()
    reported(one, 80, day(6, 31))
    for activity, weight in ((one, 90), (other, 10)):
        activity.weight = weight
        activity.save()
    build.approve(one.plan, decided(day(8, 1)))
    reported(one, 80, day(9, 30))

    assert changes(AUTUMN) == [[Reason.REWEIGHTED], [Reason.REWEIGHTED]]


def test_weights_amended_before_any_work_are_harmless():
    activity = work(start=day(8, 1))
    activity.weight = 40
    activity.save()
    build.activity(activity.plan, Decimal(60), start=day(8, 1))
    build.approve(activity.plan, decided(day(7, 10)))
    reported(activity, 50, day(9, 30))

    assert changes(AUTUMN) == ["+20.0", "+20.0"]


def test_amended_plan_weights_spoil_only_the_year():
    activities = [work(50), work(50)]
    decision = decided(day(8, 1))
    for activity, weight in zip(activities, (90, 10), strict=True):
        reported(activity, weight, day(6, 31))
        reported(activity, weight + 5, day(9, 30))
        activity.plan.weight = weight
        build.approve(activity.plan, decision)

    assert changes(AUTUMN) == ["+5.0", "+5.0", [Reason.REWEIGHTED]]


def test_added_plan_gives_no_change():
    old = work()
    reported(old, 30, day(6, 31))
    reported(old, 50, day(9, 30))
    old.plan.weight = 60
    build.approve(old.plan, decided(day(8, 1)))
    reported(work(40, in_force_on=day(8, 1)), 20, day(9, 30))

    assert changes(AUTUMN) == ["+20.0", [Reason.ADDED], [Reason.ADDED]]


def test_silent_plan_says_so():
    silent = work(50)
    active = work(50)
    reported(silent, 30, day(6, 31))
    reported(active, 30, day(6, 31))
    reported(active, 50, day(9, 30))

    assert changes(AUTUMN) == [[Reason.NO_REPORT], "+20.0", "+10.0"]
    for text in all_texts(document_of(AUTUMN)):
        assert "no report in this period" in text.lower()


def test_unchanged_figure_is_zero_points():
    activity = work()
    reported(activity, 30, day(6, 31))
    reported(activity, 30, day(9, 30))

    assert changes(AUTUMN) == ["0.0", "0.0"]


def test_returned_report_is_no_report():
    activity = work()
    verified(activity, 30, day(6, 31))
    reported(activity, 50, day(9, 30), returned="No evidence")

    assert changes(AUTUMN) == [[Reason.NO_REPORT], [Reason.NO_REPORT]]


def test_stopped_plan_quotes_its_decision():
    activity = work()
    reported(activity, 30, day(3, 31))
    reported(activity, 55, day(7, 30), narrative="After the stop")
    stop(activity.plan, day(5, 1), text_en="Stopped because the hall was sold.")

    assert changes(AUTUMN)[0] == [Reason.STOPPED]
    for text in detailed_texts(document_of(AUTUMN)):
        assert "30.0%" in text
        assert "“Stopped because the hall was sold.”" in text
        assert "After the stop" not in text


def test_later_stop_is_not_mentioned():
    activity = work()
    reported(activity, 30, day(3, 31))
    stop(activity.plan, day(5, 1))

    for text in all_texts(document_of(SPRING)):
        assert "Stopped" not in text
