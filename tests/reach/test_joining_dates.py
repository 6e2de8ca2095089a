"""Members who were reached before their joining date."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser
from django.urls import reverse

from filing.data_checks import open_findings
from members.services.merging import merge_firms
from persian.jalali import format_day, today
from reports.domain.results.figures import read_results
from tests.market import build_needs
from tests.members import build_firms
from tests.reach.build_reach import ago, gathering, visit
from tests.spreadsheets.importers import jalali
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "cluster")


def imported(**fields):
    firm = build_firms.firm(**{"active_since": today()} | fields)
    firm.reviews.create(round=1, act="imported", by=build.user())
    return firm


def findings():
    return open_findings("reach.joining_dates")


@pytest.mark.parametrize(("days_late", "expected"), [(1, (None, None)), (0, (1, 2))])
def test_reach_needs_a_member_by_the_years_end(days_late, expected):
    year = build.year(1402)
    imported(active_since=year.end + dt.timedelta(days=days_late))
    imported(active_since=year.start, state="applied")
    visit(imported(), visited_on=year.start)
    row = read_results(AnonymousUser()).years[0]
    assert (row.reached, row.members) == expected


def test_listed_until_the_date_is_corrected(client, staff):
    firm = imported()
    visit(firm, 400)
    visit(firm, 10)
    client.force_login(staff)
    [finding] = findings()
    assert format_day(ago(400)) in finding.problem
    assert finding.url in client.get(reverse("admin:data_review")).text
    submit_form(client, finding.url, {"joined_on": jalali(ago(400)), "reason": "From the register"}).accepted()
    assert findings() == []


def test_gathering_and_merged_record_count(staff):
    firm, keep = imported(), build_firms.firm(active_since=today())
    gathering([firm], 30)
    merge_firms(keep=keep, duplicate=firm, by=staff)
    [finding] = findings()
    assert keep.name in finding.problem


def test_only_imported_members_are_listed():
    visit(build_firms.firm(active_since=today()), 30)
    visit(imported(state="applied"), 30)
    assert findings() == []


def test_bids_are_not_revealed(clock):
    firm = imported()
    build_needs.answer(build_needs.need("closed"), firm)
    clock.shift(dt.timedelta(days=30))
    firm.active_since = today()
    firm.save()
    assert findings() == []
