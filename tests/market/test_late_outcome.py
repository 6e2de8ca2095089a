"""A purchase is within the cluster if its winner was a member on the day of the decision."""

import datetime as dt

import pytest

from filing.data_checks import open_findings
from market.services.needs import decide_need
from members.services.corrections import correct_leaving_date
from members.services.leaving import leave_cluster
from members.services.suspension import resume_firm, suspend_firm
from persian.jalali import today
from tests.market import build_needs
from tests.members import build_firms

DAY = dt.timedelta(days=1)
CHECK = "market.former_members"


@pytest.mark.parametrize("chosen", ["local", "outside"])
def test_winner_left_since(cluster, staff, chosen):
    firm = build_firms.firm(active_since=build_firms.LONG_AGO)
    need = build_needs.need()
    bid = build_needs.answer(need, firm)
    build_needs.past(need, days=9)
    leave_cluster(firm=firm, by=staff, left_on=today() - DAY)

    need = decide_need(need=need, outcome=chosen, winner=bid.pk, why="Cheap", decided_on=today() - 2 * DAY, by=staff)

    assert need.outcome == "local"
    assert not need.answers.get().former_member
    assert open_findings(CHECK) == []
    correct_leaving_date(firm=firm, left_on=today() - 3 * DAY, why="Misread", by=staff)
    assert len(open_findings(CHECK)) == 1


def test_review_follows_suspension_dates(cluster, staff):
    firm = build_firms.firm(active_since=build_firms.LONG_AGO)
    need = build_needs.need()
    bid = build_needs.answer(need, firm)
    build_needs.past(need, days=9)
    decide_need(need=need, outcome="local", winner=bid.pk, why="Cheap", decided_on=today() - 2 * DAY, by=staff)

    suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=today() - 5 * DAY)
    assert len(open_findings(CHECK)) == 1

    resume_firm(firm=firm, by=staff, reason="Paid", lifted_on=today() - 3 * DAY)
    assert open_findings(CHECK) == []
