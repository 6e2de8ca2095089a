"""Closing and reopening a month from Record progress."""

import datetime as dt

import pytest
import time_machine
from django.contrib.auth.models import Permission
from lxml import html

from actionplans.models import ActionPlan, MonthLock
from tests.actionplans.build_desk import approved_plan, plan_url, waiting
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
LIST = "/en/admin/actionplans/progress/"
SHOWN = f"{LIST}?year=1403&as_of=1403-06-31"
CLOSE, REOPEN = (f"{LIST}months/1403/6/{step}/" for step in ("close", "reopen"))
OLD_PAGE = "/en/admin/actionplans/months/"


def steps():
    return list(MonthLock.objects.order_by("pk").values_list("month", "is_locked", "reason", "by"))


def close(by):
    MonthLock.objects.create(year=build.year(), month=6, by=by)


@pytest.mark.parametrize("state", ["running", "closed"])
def test_close_and_reopen(client, staff, state):
    build.year(state=state)
    client.force_login(staff)
    assert CLOSE in client.get(SHOWN).text
    assert submit_form(client, CLOSE, button="Close month", twice=True).url.endswith(SHOWN)
    assert REOPEN in client.get(SHOWN).text
    assert submit_form(client, REOPEN, {"why": "A late report"}, twice=True).url.endswith(SHOWN)
    assert "This month is closed" not in client.get(SHOWN).text
    assert steps() == [(6, True, "", staff.pk), (6, False, "A late report", staff.pk)]


def test_closed_month_says_who_closed_it(desk, staff):
    waiting(approved_plan()[1][0], returned="No list")
    with time_machine.travel("2024-09-22T22:00+00:00"):
        close(staff)
    page = desk.get(SHOWN)
    assert f"<bdi>{staff}</bdi> closed it on 23 Sep 2024." in page.text
    assert [month.number for month in page.context["months"] if month.lock] == [6]
    assert "-percent" not in page.text
    assert CLOSE not in page.text


def test_confirmation_counts_this_month_only(desk):
    sent, returned, returned_later = (approved_plan()[1][0] for _plan in range(3))
    approved_plan()
    ActionPlan.objects.update(state="running")
    for activity in (sent, returned, returned_later):
        waiting(activity)
    waiting(returned, "60", returned="No list")
    build.entry(sent, as_of=dt.date(2024, 10, 1))
    build.entry(returned_later, as_of=dt.date(2024, 10, 1), returned="No list")
    page = desk.get(CLOSE)
    assert "2 plans have yet to report" in page.text
    assert "3 reports await verification" in page.text


def test_month_cannot_close_on_its_last_day(client, staff):
    build.year()
    with time_machine.travel("2024-09-21T12:00+03:30", tick=False):
        client.force_login(staff)
        assert CLOSE not in client.get(SHOWN).text
        assert "has not ended yet" in client.get(CLOSE).text
        client.post(CLOSE)
    assert steps() == []


def test_refusals(client, staff):
    build.year()
    client.force_login(staff)
    assert "The month is not closed." in client.get(REOPEN).text
    close(staff)
    assert "The month is already closed." in client.post(CLOSE).text
    assert list(client.post(REOPEN, {"why": " "}).context["form"].errors) == ["why"]
    assert len(steps()) == 1


@pytest.mark.parametrize("month", ["1403/0", "1403/13", "1402/6", "99999999999999999999/6"])
def test_unknown_month(desk, month):
    build.year()
    assert desk.get(f"{LIST}months/{month}/close/").status_code == 404


def test_facilitator_leaves_reopening_to_staff(desk, staff):
    close(staff)
    page = desk.get(SHOWN)
    assert REOPEN not in page.text
    assert "Staff can reopen it" in page.text
    assert desk.post(REOPEN, {"why": "A late report"}).status_code == 403


def test_supervisor_is_refused(supervisor_client):
    build.year()
    assert [supervisor_client.post(url).status_code for url in (SHOWN, CLOSE, REOPEN, OLD_PAGE)] == [403] * 4


@pytest.mark.parametrize(("permission", "button"), [("lock_month", CLOSE), ("unlock_month", REOPEN)])
def test_button_needs_no_permission_to_record(supervisor_client, supervisor, permission, button):
    plan, _activities = approved_plan()
    supervisor.user_permissions.add(Permission.objects.get(codename=permission))
    if button == REOPEN:
        close(supervisor)
    page = supervisor_client.get(f"{SHOWN}&plan=1")
    assert button in page.text
    assert plan_url(plan, "en") not in page.text
    assert "Leads’ sheets" not in page.text


def test_leads_sheets_keep_the_month(staff_client):
    approved_plan()
    [url] = html.fromstring(staff_client.get(SHOWN).text).xpath("//a[normalize-space()='Leads’ sheets']/@href")
    assert url.endswith("/import/1403/?month=6")


def test_old_page_leads_to_the_list(desk):
    build.year()
    assert desk.get(f"{OLD_PAGE}?year=1403").url == f"{LIST}?year=1403"
    assert "out of date" in desk.post(OLD_PAGE, {"act": "lock", "year": "1403", "month": "6"}).text
    assert steps() == []
