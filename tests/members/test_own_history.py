"""A firm's history gives the days on which its membership changed, also if they were entered later."""

import datetime as dt

import pytest

from members.services import corrections, leaving, rejoining, suspension
from persian.jalali import format_day, today
from tests.dues.pages import open_page
from tests.members import build_firms

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def ago(days):
    return today() - dt.timedelta(days=days)


def test_history_has_the_effective_days(staff):
    firm = build_firms.firm(active_since=ago(900))
    person = build_firms.representative(firm).user
    suspension.suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=ago(500))
    suspension.resume_firm(firm=firm, by=staff, reason="Paid", lifted_on=ago(400))
    leaving.leave_cluster(firm=firm, by=staff, left_on=ago(300))
    rejoining.rejoin_firm(firm=firm, by=staff, joined_on=ago(100))
    corrections.correct_leaving_date(firm=firm, left_on=ago(200), by=staff, why="Misread")

    text = open_page(person, "members:desk_firm", firm.tracking_code).text

    steps = {"suspended": 500, "reactivated": 400, "left the cluster": 200, "rejoined the cluster": 100}
    for step, days in steps.items():
        assert f"{step} {format_day(ago(days))} Entered on {format_day(today())}" in text


def test_step_of_today_has_one_date(staff):
    firm = build_firms.firm(active_since=ago(900))
    person = build_firms.representative(firm).user
    leaving.leave_cluster(firm=firm, by=staff)

    assert "Entered on" not in open_page(person, "members:desk_firm", firm.tracking_code).text
