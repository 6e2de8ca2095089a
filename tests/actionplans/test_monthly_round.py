"""Each plan’s status in the progress table, and the verification of what it sends."""

import datetime as dt
from decimal import Decimal

import pytest

from actionplans.models import ActionPlan, MonthLock, Verification
from tests.actionplans.build_desk import SHAHRIVAR_31, approved_plan, evidence, plan_url, waiting
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
LIST = "/en/admin/actionplans/progress/?year=1403&as_of=1403-06-31"
QUEUE = "/en/admin/actionplans/verify/"


def rows(client):
    ActionPlan.objects.update(state="running")
    return client.get(LIST).context["table"].rows


def test_demo_translates_the_return_reason(desk, settings):
    settings.DEMO = True
    reason = "کاربرگ پیوست برای این رقم کافی نیست. صورت‌جلسه یا فهرست حاضران را اضافه کنید."
    waiting(approved_plan("100")[1][0], returned=reason)
    assert "The attached sheet does not support" in desk.get(LIST).text


def test_each_plan_is_in_the_first_group_that_fits(desk):
    finished, done, sent, due, returned = (approved_plan("50", "50")[1] for _plan in range(5))
    for activity in finished:
        build.entry(activity, Decimal(100), as_of=build.APPROVAL_DAY, verified=Decimal(100))
    for activity in (*done, sent[0]):
        waiting(activity, verified=Decimal(50))
    waiting(sent[1])
    waiting(due[0])
    waiting(returned[0], returned="No list")
    assert [(row.group, row.note, len(row.due)) for row in rows(desk)] == [
        ("idle", "Completed", 0),
        ("done", "", 0),
        ("waiting", "", 0),
        ("due", "", 1),
        ("returned", "The report for 21 Sep", 1),
    ]
    assert "<b>2 of 4</b>" in desk.get(LIST).text


def test_later_returned_report_opens_on_its_date(desk):
    _plan, (activity,) = approved_plan()
    build.entry(activity, as_of=SHAHRIVAR_31 + dt.timedelta(3), returned="No list")
    assert "No list" in desk.get(rows(desk)[0].url).text


def test_stopped_plan_needs_no_correction(desk):
    plan, (activity,) = approved_plan()
    waiting(activity, returned="No list")
    ActionPlan.objects.update(state="stopped", stopped_by=plan.approved_by, stopped_on=SHAHRIVAR_31)
    assert [row.status for row in desk.get(LIST).context["table"].rows] == ["Nothing due"]


def test_nothing_is_due_in_a_closed_month(desk, staff):
    plan, _activities = approved_plan()
    MonthLock.objects.create(year=plan.year, month=6, by=staff)
    assert [row.note for row in rows(desk)] == ["Not reported; the month is closed"]


def test_link_to_a_plan_keeps_the_month(desk):
    approved_plan()
    second, _activities = approved_plan()
    assert desk.get(f"{LIST}&plan=2").url == f"{plan_url(second, 'en')}?as_of=1403-06-31"


def test_verify_all_keeps_decisions_and_skips_flags(client, supervisor):
    plain, decided, flagged = (waiting(one) for one in approved_plan("40", "30", "30")[1])
    evidence(plain)
    evidence(decided)
    client.force_login(supervisor)
    listed = [f"e{one.pk}" for one in (plain, decided, flagged)]
    page = client.post(QUEUE, {"act": "select", "listed": listed, f"e{decided.pk}-decision": "r"})
    assert [item.form["decision"].value() for item in page.context["items"]] == ["v", "r", None]
    assert not Verification.objects.exists()


def test_verifying_ignores_hidden_fields_and_links_to_the_public_page(client, supervisor):
    entry = waiting(approved_plan()[1][0])
    client.force_login(supervisor)
    values = {f"e{entry.pk}-decision": "v", f"e{entry.pk}-reason": "Left over", f"e{entry.pk}-figure": "x"}
    review = submit_form(client, QUEUE, values, button="Review and record")
    page = review.forms[-1].submit({"act": "confirm"})
    assert list(Verification.objects.values_list("percent", "reason")) == [(50, "")]
    assert page.tree.xpath("//a[.='View the public page']/@href") == ["/en/progress/1403/plans/1/"]


def test_pages_break_between_plans(client, supervisor, monkeypatch):
    monkeypatch.setattr("actionplans.admin.desks.queue_pages.PER_PAGE", 3)
    first, second = (approved_plan("50", "50")[1] for _plan in range(2))
    for activity in (second[0], *first, second[1]):
        waiting(activity)
    client.force_login(supervisor)
    pages = [client.get(QUEUE, {"page": number}).context["items"] for number in (1, 2)]
    assert [[item.plan.number for item in page] for page in pages] == [[2, 2], [1, 1]]


def test_page_counts_all_years_like_the_badge(client, supervisor):
    waiting(approved_plan()[1][0])
    build.entry(approved_plan(year=build.year(1404))[1][0], as_of=dt.date(2025, 6, 1))
    client.force_login(supervisor)
    assert client.get("/en/admin/badges/").json()["admin:actionplans_verify_desk"] == "2"
    assert "2 reports" in client.get(QUEUE).text
