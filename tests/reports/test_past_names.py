"""Whoever verified a report is shown under the name of that day."""

from decimal import Decimal

import pytest

from tests.actionplans import build_plans
from tests.support import build


@pytest.mark.django_db
def test_a_renamed_seat_does_not_rename_the_verifier_of_the_past(client, facilitator, supervisor):
    activity = build_plans.running_plan(by=facilitator).activities.get()
    seat = build.seat("ناظر پیشین", "supervisor", user=supervisor)
    build.verification(build.entry(activity), percent=Decimal(50), by=supervisor)

    seat.person = "ناظر تازه"
    seat.save()

    page = client.get("/progress/1403/plans/1/history/").text
    assert ("ناظر پیشین" in page, "ناظر تازه" in page) == (True, False)
