"""A firm's enrolment page states the fee and offers a row for each place."""

import pytest

from tests.members import build_firms
from tests.members.staff_pages import browser_of, url
from tests.trainings import build_trainings


@pytest.mark.parametrize(("seats", "quota", "rows"), [(20, 2, 2), (20, 8, 8), (3, None, 3)])
def test_every_row_that_is_offered_gets_a_place(db, seats, quota, rows):
    own, course = build_firms.representative(), build_trainings.course(seats=seats, firm_quota=quota, fee=8_000_000)
    page = browser_of(own.user).open(url("trainings:firm_course", own.firm.tracking_code, course.slug))
    form = page.form("row-1-full_name")

    after = form.submit({name: name for name in form.names if name.endswith("full_name")}).accepted()

    assert "8,000,000" in page.text
    assert [row.state for row in course.enrolments.all()] == ["confirmed"] * rows
    assert ("used all its places" if quota else "Waiting list only") in after.text


@pytest.mark.parametrize("seats", [50, 51])
def test_the_page_says_when_there_are_more_places_than_rows(db, seats):
    own, course = build_firms.representative(), build_trainings.course(seats=seats, firm_quota=None)

    page = browser_of(own.user).open(url("trainings:firm_course", own.firm.tracking_code, course.slug))

    assert ("50 people at a time" in page.text) == (seats > 50)
