"""One clerk types up the winter quarter after Nowruz, with true dates only. Any refusal fails the test."""

import datetime as dt

import pytest

from accounts.models import User
from actionplans.models import ActionPlan, Funding, Payment, ProgressEntry
from core import modules
from council.domain.minutes.check import faults
from council.models import ActionItem, Decision, Institution, Seat
from council.services.modules import switch_modules
from members.models import Firm
from notices.models import Notice
from persian.jalali import to_gregorian, year_bounds
from post.models import Message
from reach.domain.counts import firms_reached
from tests.support.journeys import Clerk, Person

pytestmark = [pytest.mark.long, pytest.mark.sqlite, pytest.mark.django_db, pytest.mark.usefixtures("english")]


def morning(year, month, day):
    return dt.datetime.combine(to_gregorian(year, month, day), dt.time(6), dt.UTC)


def public(path):
    return Person().open(f"/en/{path}").text


def adopt_all(clerk):
    clerk.press("Mark the rest present")
    while "to decide" in clerk.text:
        clerk.press("Record as adopted", {"dec-*-mode": "m"})


def publish(clerk):
    clerk.press("Finalise the minutes")
    clerk.press("Publish the minutes")


def start_year(clerk):
    clerk.follow("*Name the cluster*")
    clerk.press("Save", {"name": "Carpet Cluster", "province": "Fars"})
    clerk.follow("Seats and institutions", "Add seat")
    clerk.press("Save and add another", {"person": "Karimi", "role": "chair", "email": "chair@example.org"})
    for person in ("Eng. Ahmadi", "Jafari", "Moradi"):
        clerk.press("Save and add another", {"person": person, "role": "actor"})
    clerk.follow("Dashboard", "Set the quorum*")
    clerk.press("Save")
    clerk.follow("Dashboard", "*Add a plan*")
    clerk.press("Save and add another", {"title": "Export fair"})
    clerk.press("Save", {"title": "Joint purchasing"})
    clerk.press("+ Add a funder")
    clerk.press("Save", {"budget-0-institution_new": "Parks Company", "budget-0-pledged": "300000000"})
    clerk.press("Propose to the council")
    clerk.press("Propose", {"held_on": "1406/01/20"})
    adopt_all(clerk)
    publish(clerk)
    clerk.follow("Dashboard", "*Hold a meeting*")
    clerk.press("Approve the year")


def add_members(clerk):
    switch_modules(choices=dict.fromkeys(modules.registered(), True), by=None)
    for name in ("Looms", "Dyers"):
        clerk.follow("Dashboard", "All members", "Add*")
        clerk.press("Save", {"name": name, "size": "micro", "channel": "paper"})


def type_resignation(clerk):
    clerk.follow("Dashboard", "All members", "Looms*", "End membership")
    clerk.press("End*", {"left_on": "1406/12/15", "reason": "The firm resigned."})


def type_gathering(clerk):
    """Looms came, and has left since."""
    clerk.follow("Dashboard", "Visits and gatherings", "Gatherings", "Record a past gathering")
    clerk.press("Preview", {"title": "Export day", "text": "On customs.", "held_on": "1406/11/20"})
    clerk.press("Save")
    clerk.follow("Add firms that attended")
    clerk.press("Save", {"firms": Firm.objects.get(name="Looms").pk})


def type_course(clerk):
    """The list has a name without a firm, and someone from Looms."""
    course = {"title": "Dyeing", "summary": "Natural dyes", "kind": "other", "seats": "10", "place": "Hall"}
    session = {"first_on": "1406/11/10", "weekdays": "6", "count": "1", "starts_at": "9:00", "ends_at": "13:00"}
    clerk.follow("Dashboard", "Courses", "Add*")
    clerk.press("Create draft", course | session | {"provider": Institution.objects.get().pk})
    clerk.follow("Record*held*")
    clerk.press("Record*")
    clerk.press("Enrol a person", {"full_name": "Sara Ahmadi"})
    clerk.press("Enrol a person", {"full_name": "Reza Karimi", "firm": "Looms"})


def type_seats(clerk):
    clerk.follow("Dashboard", "Seats and institutions", "Moradi")
    clerk.press("Save", {"valid_to": "1406/10/30"})
    clerk.follow("Add seat")
    clerk.press("Save", {"person": "Tehrani", "role": "actor", "valid_from": "1406/11/01"})


def type_budget_meeting(clerk):
    """Jafari was absent, which the clerk notices after she has entered the vote."""
    clerk.follow("Dashboard", "Plans", "Joint purchasing", "Edit")
    clerk.press("Review and save", {"budget-0-pledged": "500000000"})
    clerk.press("Send * to the council", {"*reason": "Prices rose.", "*held_on": "1406/10/12"})
    clerk.follow("Meeting 2 of 1406*")
    adopt_all(clerk)
    task = {"item-*-act-text": "Order wool", "item-*-act-owner": f"s{Seat.objects.get(person='Moradi').pk}"}
    clerk.press("Finalise the minutes", task | {f"seat-{Seat.objects.get(person='Jafari').pk}": "absent"})
    clerk.press("Finalise with a note")
    clerk.press("Publish the minutes")
    clerk.follow("Meetings*", "Action items*", "Order wool")
    clerk.press("Mark as done", {"on": "1406/10/25"})


def type_last_meeting(clerk):
    clerk.follow("Dashboard", "Plans", "Export fair", "*[Ss]top*")
    clerk.press("Submit the proposal to stop", {"reason": "The fair was cancelled.", "held_on": "1406/12/10"})
    clerk.follow("Meeting 3 of 1406*")
    adopt_all(clerk)
    publish(clerk)


def type_progress(clerk):
    """Also of the plan that has been stopped since."""
    for month, percent in (("December", "40"), ("January", "55")):
        report = {"a*-percent": percent, "a*-narrative": f"Work in {month}."}
        clerk.follow("Dashboard", "Record progress", f"{month}*")
        clerk.press("Save", report)


def type_payments(clerk):
    """The funder's letter that stops payments lies on top of the receipts. The last one is an advance on the raise."""
    clerk.follow("Dashboard", "Plans", "Joint purchasing", "Budget*", "Parks Company*", "Stop payments*")
    clerk.press("Save", {"ended_on": "1406/12/20", "why": "No more credit this year."})
    clerk.press("Record the payment", {"amount": "100000000", "paid_on": "1406/11/05"})
    clerk.press("Record the payment", {"amount": "350000000", "paid_on": "1406/10/05"})


def check_dates():
    def days(rows, field):
        return sorted(set(rows.values_list(field, flat=True)) - {None})

    def in_1406(*dates):
        return [to_gregorian(1406, *date) for date in dates]

    assert days(Decision.objects.adopted(), "adopted_on") == in_1406((1, 20), (10, 12), (12, 10))
    assert days(ProgressEntry.objects, "as_of") == in_1406((10, 30), (11, 30))
    assert days(ActionPlan.objects, "stopped_on") == in_1406((12, 10))
    assert days(ActionItem.objects, "closed_on") == in_1406((10, 25))
    assert days(Payment.objects, "paid_on") == in_1406((10, 5), (11, 5))
    assert days(Firm.objects, "left_on") == in_1406((12, 15))
    assert days(Notice.objects, "held_on") == in_1406((11, 20))
    assert days(Funding.objects, "ended_on") == in_1406((12, 20))


def test_quarter_is_typed_after_nowruz(time_machine):
    time_machine.move_to(morning(1406, 2, 15))
    clerk = Clerk(User.objects.create_superuser("clerk@example.org", full_name="Clerk"))
    start_year(clerk)
    add_members(clerk)
    time_machine.move_to(morning(1407, 1, 20))

    for step in (type_seats, type_budget_meeting, type_last_meeting, type_progress, type_payments):
        step(clerk)
    for step in (type_resignation, type_gathering, type_course):
        step(clerk)

    check_dates()
    assert "Jafari was first recorded as present" in public("council/decisions/1406-02-01/")
    assert public("progress/1406/plans/2/history/").count("Paid before the council approved it") == 1
    assert firms_reached(*year_bounds(1406)).total == 1
    assert "Tehrani" not in public("council/meetings/1406-02/")
    assert "Moradi" not in public("council/meetings/1406-03/")
    assert "Revoked" not in public("council/decisions/")
    assert not Message.objects.exclude(key__startswith="minutes/").exists()
    assert faults() == []
