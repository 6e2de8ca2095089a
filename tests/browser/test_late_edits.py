"""The warning about contradicted minutes, the note and a locked seat, in a real browser."""

import pytest

from tests.support.close_vote import adopt_plans, find_seat, hold_meeting, meeting_url, report_progress, seat_url

pytestmark = pytest.mark.release


def test_refusals_are_accessible(look_over, cluster, staff):
    meeting = hold_meeting()
    report_progress(adopt_plans(meeting, staff))
    seat = find_seat("Sara")
    meeting.attendances.filter(seat=seat).update(status="absent")

    def type_successor(page):
        page.locator("[name=person]").fill("Nasrin Sadeghi")
        page.locator("[name=_save]").click()
        page.wait_for_selector("#errors")

    look_over(meeting_url().removeprefix("/en"), meeting_url("finalise").removeprefix("/en"), user=staff)
    look_over(seat_url(seat).removeprefix("/en"), user=staff, prepare=type_successor)
