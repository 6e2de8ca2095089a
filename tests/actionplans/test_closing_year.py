"""Closing a year: the list of what is open, what becomes of each, and how the closing is taken back."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse
from lxml import html

from actionplans import services
from actionplans.domain import leftovers
from actionplans.hooks import queues
from actionplans.models import ActionPlan, Activity, Funding
from actionplans.registries import year_guards
from council.models import Cluster, ProgramYear
from filing.models import StateChange
from persian.jalali import to_gregorian
from tests.actionplans import build_plans
from tests.actionplans.build_desk import entries, row, save
from tests.support import build
from tests.support.forms import submit_form
from tests.support.refusals import refusal_messages

pytestmark = pytest.mark.django_db
CLOSE = "/en/admin/actionplans/actionplan/year/1403/close/"
FARVARDIN = "2025-04-10T12:00+03:30"


@pytest.fixture(scope="module")
def built(shared_cast):
    facilitator = shared_cast["facilitator"]
    plan = build_plans.running_plan(by=facilitator, activities=4)
    _untouched, reported, returned, done = plan.activities.order_by("number")
    build.entry(reported, Decimal(100), by=facilitator)
    build.entry(returned, Decimal(60), by=facilitator, returned="سند ندارد")
    build.entry(done, Decimal(100), by=facilitator, verified=Decimal(100))
    return plan


@pytest.fixture
def plan(db, built):
    """A running plan with activities that are: untouched, reported, returned, done."""
    return ActionPlan.objects.get(pk=built.pk)


def after_year(plan):
    return list(plan.activities.order_by("number").values_list("after_year", flat=True))


@pytest.mark.parametrize(
    ("cluster", "fate"),
    [({"years": 3}, "ends"), ({"years": 4}, "goes_on"), ({"handed_over_on": dt.date(2025, 3, 1)}, "goes_on")],
    ids=["last year", "extended", "handed over"],
)
def test_work_continues_only_into_a_next_year(client, facilitator, plan, cluster, fate):
    Cluster.objects.update(**cluster)
    with time_machine.travel(FARVARDIN):
        client.force_login(facilitator)
        page = client.get(CLOSE).text
        submit_form(client, CLOSE, button="Close the year")

    assert ("continue next year" in page) is (fate == "goes_on")
    assert set(after_year(plan)) == {fate, ""}


@pytest.mark.parametrize(("years", "fate"), [(3, "ends"), (4, "goes_on")])
def test_late_cut_continues_only_into_a_next_year(facilitator, supervisor, plan, years, fate):
    Cluster.objects.update(years=years)
    activity = plan.activities.get(number=2)
    with time_machine.travel(FARVARDIN):
        services.close_year(year=plan.year, by=facilitator)
        services.verify_entry(entry=activity.entries.get(), percent=Decimal(60), reason="کمتر است", by=supervisor)

    assert after_year(plan)[1] == fate


def test_the_page_lists_what_is_open_and_what_happens_to_each(client, facilitator, plan):
    build.funding(plan, approved=1_000_000)
    build.funding(plan)
    plan.year.meetings.update(state="published")
    client.force_login(facilitator)

    context = client.get(CLOSE).context

    assert [(kind.title, len(kind.rows)) for kind in context["kinds"]] == [
        ("Plans without a verified final report", 1),
        ("Reports awaiting verification", 1),
        ("Returned reports", 1),
        ("Approved amounts not yet paid", 1),
        ("Budget lines not approved by a decision", 1),
        ("Supervision visits due", 5),
    ]
    assert [(one.number, ends) for one, ends in context["unfinished"]] == [(1, True), (3, True)]  # the last year
    assert all(client.get(url).status_code == 200 for kind in context["kinds"] for _words, url in kind.rows)


def test_what_is_not_ticked_goes_on_in_the_next_year(client, facilitator, plan):
    client.force_login(facilitator)
    page, first = client.get(CLOSE), plan.activities.get(number=1)

    client.post(CLOSE, {"seen": page.context["seen"], "ends": [first.pk]})

    plan.refresh_from_db()
    assert (plan.year.state, plan.state, after_year(plan)) == ("closed", "closed", ["ends", "", "goes_on", ""])


def test_what_the_next_year_has_taken_along_is_not_asked_about(client, facilitator, plan):
    untouched = plan.activities.order_by("number").first()
    build.activity(build.plan(year=build_plans.planning_year(1404)), continues=untouched)
    client.force_login(facilitator)

    context = client.get(CLOSE).context

    assert context["unfinished"]
    assert untouched not in [row for row, _ends in context["unfinished"]]
    assert [kind.rows[0][0] for kind in context["kinds"] if "later year" in kind.title] == [
        f"\u2068{plan}\u2069 › \u2068{untouched}\u2069, in 1404"
    ]
    [said] = refusal_messages(services.close_year, year=plan.year, by=facilitator, ending=[untouched])
    assert said.endswith("has already been continued in a later year.")


def test_latin_end_of_a_title_does_not_reverse_the_path(client, facilitator, plan):
    ActionPlan.objects.filter(pk=plan.pk).update(title="آموزش ICT")
    client.force_login(facilitator)

    page = client.get(CLOSE.removeprefix("/en")).text

    assert "ICT ›" not in page
    assert "\u2068۱. آموزش ICT\u2069 › ۳. " in page


def test_only_what_closing_affects_is_unfolded(client, facilitator, plan):
    build.funding(plan, approved=1_000_000)
    build.funding(plan)
    client.force_login(facilitator)

    page = html.fromstring(client.get(CLOSE).text)

    assert page.xpath("//*[@id='content']//details[@open]/summary/span[1]/text()") == [
        "Plans without a verified final report",
        "Budget lines not approved by a decision",
        "Supervision visits due",
    ]


def test_visits_that_are_due_lapse_when_the_year_is_closed(client, supervisor, facilitator, plan):
    """Two months have passed five times since the approval; the last visit leaves one of them."""

    def due_days():
        kinds = client.get(CLOSE).context["kinds"]
        return [words for kind in kinds if kind.title == "Supervision visits due" for words, _url in kind.rows]

    client.force_login(facilitator)
    before = due_days()
    build.visit([plan], visited_on=to_gregorian(1403, 9, 15), by=supervisor)
    after = due_days()
    services.close_year(year=plan.year, by=facilitator)

    assert (len(before), before[0]) == (5, "due on 16 July 2024")
    assert (after, due_days()) == (["due on 3 February 2025"], [])


def test_a_report_that_came_in_meanwhile_is_read_before_the_year_is_closed(client, facilitator, plan):
    client.force_login(facilitator)
    page, first = client.get(CLOSE), plan.activities.get(number=1)
    build.entry(first, Decimal(10), by=facilitator)

    again = client.post(CLOSE, {"seen": page.context["seen"], "ends": [first.pk]})

    plan.year.refresh_from_db()
    assert plan.year.state == ProgramYear.State.RUNNING
    assert [(one.number, ends) for one, ends in again.context["unfinished"]] == [(1, True), (3, False)]
    assert "Something has changed" in again.content.decode()


def test_a_year_is_not_closed_while_the_council_has_something_of_it_to_decide(facilitator, plan):
    decision = build_plans.proposed_decision(plan.year)
    services.propose_plans(decision=decision, plans=[plan], act="stop", by=facilitator)

    [message] = refusal_messages(services.close_year, year=plan.year, by=facilitator)

    assert message == "یکی از پیشنهادهای این سال هنوز در دست بررسی شورا است. تصمیم را ثبت کنید یا پیشنهاد را پس بگیرید."
    services.withdraw_proposal(proposal=decision.plan_proposals.get(), by=facilitator)
    assert services.close_year(year=plan.year, by=facilitator).state == "closed"


def test_after_the_closing_everything_that_was_pending_stands_on_the_desks(client, facilitator, supervisor, plan):
    build.funding(plan, approved=1_000_000)
    services.close_year(year=plan.year, by=facilitator)
    client.force_login(facilitator)

    waits = [(item.count, item.url.partition("?")[2]) for item in queues.waiting_items(facilitator) if item.count]
    verdicts = [(item.count, item.url) for item in queues.waiting_items(supervisor)]
    left = client.get(reverse("admin:actionplans_activity_changelist"), {"year": 1403, "waits": "left"})

    assert waits == [
        (1, "year=1403&show=returned&as_of=1403-12-30"),
        (2, "year=1403&waits=left"),
        (1, "year=1403&waits=unpaid"),
    ]
    assert verdicts == [(1, "/admin/actionplans/verify/?year=1403")]
    assert [one.number for one in left.context["cl"].result_list] == [1, 3]


def test_work_that_a_later_year_took_along_or_that_ends_leaves_the_desk(facilitator, plan):
    services.close_year(year=plan.year, by=facilitator)
    first, third = plan.activities.get(number=1), plan.activities.get(number=3)
    next_plan = build.plan(1, year=build.year(1404, state=ProgramYear.State.PLANNING))
    build.activity(next_plan, continues=first)

    assert list(Activity.objects.to_take_along()) == [third]
    assert refusal_messages(services.decide_leftover, activity=first, after="ends", by=facilitator) == [
        f"{first} در سال بعد ادامه یافته است."
    ]
    services.decide_leftover(activity=third, after="ends", by=facilitator)
    assert not Activity.objects.to_take_along().exists()


def test_a_returned_report_is_corrected_after_the_closing_and_no_other_is_written(client, facilitator, plan):
    services.close_year(year=plan.year, by=facilitator)
    client.force_login(facilitator)
    first, third = plan.activities.get(number=1), plan.activities.get(number=3)

    save(client, row(first, "5"))
    save(client, row(third, "70", seen=third.entries.get().pk))

    assert (entries(first), entries(third)) == ([], [Decimal(60), Decimal(70)])
    [message] = refusal_messages(
        services.record_entry, activity=first, as_of=dt.date(2024, 9, 21), percent=5, by=facilitator
    )
    assert "۱۴۰۳" in message


def test_closed_plan_has_its_public_status(client, facilitator, plan):
    services.close_year(year=plan.year, by=facilitator)
    client.force_login(facilitator)

    page = client.get("/en/admin/actionplans/actionplan/year/1403/")

    assert [one.headline.label for one in page.context["rows"]] == ["No verified final report"]


def test_money_that_nobody_will_pay_leaves_the_desk_with_a_reason(client, facilitator, plan):
    funding = build.funding(plan, approved=1_000_000)
    client.force_login(facilitator)
    end = reverse("admin:actionplans_funding_end", args=[funding.pk])

    client.post(end, {"why": " "})
    assert list(Funding.objects.unpaid()) == [funding]
    client.post(end, {"why": "اداره منحل شد", "ended_on": "1403/06/10"})
    assert not Funding.objects.unpaid().exists()
    assert (
        "منحل"
        in refusal_messages(
            services.record_payment, funding=funding, amount=1, paid_on=dt.date(2024, 9, 1), by=facilitator
        )[0]
    )
    client.post(end, {"why": "اشتباه بود"})

    assert list(Funding.objects.unpaid()) == [funding]
    lines = StateChange.objects.filter(model="actionplans.funding").order_by("pk").values_list("new", "why")
    assert list(lines) == [("ended", "اداره منحل شد"), ("approved", "اشتباه بود")]


def test_a_year_with_reports_is_not_put_back_before_its_start(facilitator, plan):
    [message] = refusal_messages(services.take_back_step, year=plan.year, by=facilitator, why="اشتباه")

    plan.year.refresh_from_db()
    assert plan.year.state == "running"
    assert message.startswith("برای سال ۱۴۰۳ پیشرفت")


def test_a_room_above_says_what_rests_on_the_closing(monkeypatch, facilitator, plan):
    services.close_year(year=plan.year, by=facilitator)

    def guard(year):
        raise ValidationError(f"{year.year} is published")

    monkeypatch.setattr(year_guards, "_guards", [guard])

    assert refusal_messages(services.take_back_step, year=plan.year, by=facilitator, why="x") == ["1403 is published"]


def test_from_the_first_day_after_it_the_first_page_leads_to_the_closing(client, facilitator, supervisor, plan):
    seen = []
    for day in ("2025-03-20T12:00+03:30", "2025-03-21T12:00+03:30"):
        with time_machine.travel(day, tick=False):
            seen.append([item.url for item in queues.waiting_items(facilitator) if item.url.endswith("/close/")])

    assert seen == [[], ["/admin/actionplans/actionplan/year/1403/close/"]]
    assert not [item for item in queues.waiting_items(supervisor) if item.url.endswith("/close/")]


@time_machine.travel(FARVARDIN, tick=False)
def test_two_running_years_stand_side_by_side_on_the_first_page_and_on_both_desks(
    client, facilitator, supervisor, plan
):
    """1403 runs late, 1404 has begun."""
    new = build.plan(1, year=build.year(1404))
    build.entry(build.activity(new), Decimal(3), as_of=dt.date(2025, 4, 1), by=facilitator)
    build.approve(new, in_force_on=dt.date(2025, 3, 25))
    ActionPlan.objects.filter(pk=new.pk).update(state="running")

    verdicts = [(item.count, item.title, item.url) for item in queues.waiting_items(supervisor)]
    late = [item for item in queues.waiting_items(facilitator) if "waits=overdue" in item.url]
    client.force_login(supervisor)
    desk = client.get("/admin/actionplans/verify/")
    client.force_login(facilitator)
    sheet = client.get("/admin/actionplans/progress/")

    assert verdicts == [
        (1, "گزارش‌های پیشرفت در انتظار تأیید، سال ۱۴۰۳", "/admin/actionplans/verify/?year=1403"),
        (1, "گزارش‌های پیشرفت در انتظار تأیید، سال ۱۴۰۴", "/admin/actionplans/verify/?year=1404"),
    ]
    assert [(item.count, item.url.partition("?")[2]) for item in late] == [(0, "year=1404&waits=overdue")]
    assert desk.context["year"].year == 1403  # what has waited longest
    assert sheet.context["year"].year == 1404
    for page in (desk, sheet):
        assert 'href="?year=1404' in page.text
        assert 'href="?year=1403"' in page.content.decode()


def test_the_version_of_the_list_changes_with_everything_that_is_done(facilitator, plan):
    seen = {leftovers.open_in(plan.year).version}
    build.funding(plan, approved=5)
    seen.add(leftovers.open_in(plan.year).version)
    build.entry(plan.activities.get(number=1), Decimal(5))
    seen.add(leftovers.open_in(plan.year).version)

    assert len(seen) == 3
