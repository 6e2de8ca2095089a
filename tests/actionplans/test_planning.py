"""A year planned from the one before it: opened, begun, weighed on one page, put to the council."""

import datetime as dt
from decimal import Decimal

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.hooks import planning_queues as queues
from actionplans.models import ActionPlan, PlanProposal
from council.models import Cluster, Decision, Meeting, ProgramYear
from tests.actionplans import build_plans
from tests.support import build

pytestmark = pytest.mark.django_db
PLANNING = "admin:actionplans_planning"


@pytest.fixture
def running(facilitator):
    """Plan 1 of the running year 1403, with two activities of which the first is complete."""
    plan = build_plans.running_plan(by=facilitator, activities=2)
    build.entry(plan.activities.first(), Decimal(100), verified=Decimal(100))
    return plan


def cluster(years=5):
    Cluster.objects.update(years=years)
    return Cluster.objects.get()


def told(page):
    return [str(message) for message in page.context["messages"]]


# Opening ----------------------------------------------------------------------
def test_the_facilitator_opens_the_next_year_and_chooses_where_it_begins(desk, running):
    cluster()
    assert desk.get(reverse(PLANNING)).context["next_year"] == 1404

    response = desk.post(reverse(PLANNING))

    year = ProgramYear.objects.get(year=1404)
    assert (year.ordinal, year.state) == (running.year.ordinal + 1, "planning")
    assert response.url == reverse("admin:actionplans_begin", args=[1404])
    assert desk.get(reverse(PLANNING)).url == reverse("admin:actionplans_year", args=[1404])


def test_a_number_of_years_that_is_reached_says_where_to_change_it(desk, running, client, staff):
    row = cluster(years=running.year.ordinal)

    assert desk.get(reverse(PLANNING), {"year": 1404}).context["is_reached"]
    assert "مشخصات خوشه" in told(desk.post(reverse(PLANNING), follow=True))[0]
    client.force_login(staff)
    assert reverse("admin:council_cluster_change", args=[row.pk]) in client.get(reverse(PLANNING), {"year": 1404}).text
    assert ProgramYear.objects.count() == 1


# From last year ---------------------------------------------------------------
def begin(desk, **ticked):
    return desk.post(reverse("admin:actionplans_begin", args=[1404]), ticked, follow=True)


def test_plans_go_along_with_the_activities_that_were_ticked(desk, running):
    year = build_plans.planning_year(1404)
    done, left = running.activities.order_by("number")
    indicator = build.indicator(running, baseline_value=Decimal(10))
    build.reading(indicator, Decimal(40), verified=Decimal(40), as_of=dt.date(2024, 9, 21))
    page = desk.get(reverse("admin:actionplans_begin", args=[1404]), {"only": "unfinished"})
    [offered] = page.context["from_plans"]
    assert [(one["row"], one["is_left"], one["ticked"]) for one in offered["activities"]] == [
        (done, False, False), (left, True, True),
    ]  # fmt: skip

    begin(desk, plan=running.pk, activity=[left.pk])

    copy = year.plans.get()
    assert (copy.title, copy.state, copy.weight) == (running.title, "draft", Decimal(100))
    [activity] = copy.activities.all()
    assert (activity.continues, activity.weight) == (left, Decimal(100))
    assert (activity.start, activity.finish) == (year.start, dt.date(2026, 3, 20))  # 1403 has a day more
    assert [(row.baseline_value, row.target) for row in copy.indicators.all()] == [(40, indicator.target)]
    assert begin(desk, plan="", activity="").context["messages"]


def test_a_dropped_activity_and_a_stopped_plan_are_not_ticked(desk, running, facilitator):
    build_plans.planning_year(1404)
    only = running.activities.first()
    payload = {"activities": [{"number": only.number, "weight": "100"}]}
    build_plans.decide(running.year, (running, PlanProposal.Act.AMEND, payload), by=facilitator)
    build_plans.decide(running.year, (running, PlanProposal.Act.STOP, {}), by=facilitator)

    [offered] = desk.get(reverse("admin:actionplans_begin", args=[1404])).context["from_plans"]

    assert ([one["row"] for one in offered["activities"]], offered["ticked"]) == ([only], False)


# To the council -----------------------------------------------------------------
def propose(desk, **said):
    plans = list(ActionPlan.objects.values_list("pk", flat=True))
    return desk.post(reverse("admin:actionplans_propose", args=[1403]), {"plans": plans} | said)


def test_plans_that_sum_to_99_are_not_put_to_the_council_without_a_word(desk):
    year = build_plans.planning_year()
    build_plans.draft(year, "60"), build_plans.draft(year, "39")
    meeting = build.meeting(year=year, state=Meeting.State.DRAFT)

    refused = propose(desk, meeting=meeting.pk)
    assert "۹۹" in refused.context["form"].non_field_errors()[0]
    assert not Decision.objects.exists()
    response = propose(desk, meeting=meeting.pk, anyway=refused.context["form"].asks_stamp)

    decision = Decision.objects.get()
    assert response.url.startswith(reverse("admin:council_meeting_board", args=[meeting.pk]))
    assert (decision.agenda_item.title, decision.plan_proposals.count()) == ("تصویب برنامه‌های عمل سال ۱۴۰۳", 2)
    assert (decision.agenda_item.title_en, decision.text_en) == (
        "Approval of the action plans for 2024/25",
        "The proposed action plans for 2024/25 are approved.",
    )


def test_a_plan_without_weight_is_named_though_the_others_sum_to_100(desk):
    year = build_plans.planning_year()
    build_plans.draft(year, "100"), build_plans.draft(year, "0")

    [said] = propose(desk, held_on="۲ فروردین ۱۴۰۳").context["form"].non_field_errors()
    assert "وزن ندارد" in said


def test_a_new_meeting_before_the_year_takes_its_plans(desk):
    before = build.year(1402)
    build.meeting(4, held_on=before.end, year=before)
    build_plans.draft(build_plans.planning_year(), "100")

    assert "held_on" in propose(desk).context["form"].errors
    build_plans.planning_year(1404)
    assert "held_on" in propose(desk, held_on="۵ فروردین ۱۴۰۴").context["form"].errors  # nobody could approve them then
    propose(desk, held_on="۲۰ اسفند ۱۴۰۲")

    meeting = Decision.objects.get().agenda_item.meeting
    assert (meeting.year, meeting.number, meeting.held_on) == (before, 5, dt.date(2024, 3, 10))


def test_a_plan_more_in_an_approved_year_needs_its_weight_from_the_others(desk, running, facilitator):
    extra = build_plans.draft(running.year, "10")
    decision = build_plans.proposed_decision(running.year)
    address = reverse("admin:actionplans_propose", args=[1403])
    said = {"plans": [extra.pk], "decision": decision.pk}

    assert desk.post(address, said).context["form"].weights == {running: 90}
    build_plans.services.propose_weights(decision=decision, weights={running: Decimal(90)}, by=facilitator)
    assert desk.post(address, said).status_code == 302


def test_a_meeting_of_the_old_year_leads_to_the_drafts_of_the_new_one(desk, running):
    build_plans.draft(build_plans.planning_year(1404), "100")
    decision = build_plans.proposed_decision(running.year)

    page = desk.get(reverse("admin:actionplans_propose", args=[1403]), {"decision": decision.pk})
    address = f"{reverse('admin:actionplans_propose', args=[1404])}?decision={decision.pk}"
    assert address in page.content.decode()
    form = desk.get(address).context["form"]
    assert (form.initial["decision"], len(form.initial["plans"])) == (str(decision.pk), 1)


def test_weights_on_the_councils_table_already_count(desk):
    year = build_plans.planning_year()
    first, second = build_plans.draft(year, "60"), build_plans.draft(year, "40")
    one, other = build_plans.proposed_decision(year), build_plans.proposed_decision(year)

    address = reverse("admin:actionplans_propose", args=[1403])
    anyway = desk.post(address, {"plans": [first.pk], "decision": one.pk}).context["form"].asks_stamp
    desk.post(address, {"plans": [first.pk], "decision": one.pk, "anyway": anyway})
    assert desk.post(address, {"plans": [second.pk], "decision": other.pk}).status_code == 302


def test_anyway_overrules_only_shown_warnings(desk):
    year = build_plans.planning_year()
    first, second = build_plans.draft(year, "60"), build_plans.draft(year, "30")
    values = {"plans": [first.pk], "decision": build_plans.proposed_decision(year).pk}
    address = reverse("admin:actionplans_propose", args=[1403])
    anyway = desk.post(address, values).context["form"].asks_stamp

    assert desk.post(address, values | {"plans": [second.pk], "anyway": anyway}).status_code == 200


# What waits ---------------------------------------------------------------------
@pytest.mark.parametrize(
    ("day", "years", "shown"),
    [
        (dt.date(2024, 12, 1), 5, []),  # more than three months before 1404
        (dt.date(2025, 1, 1), 5, [("برنامه‌ریزی سال ۱۴۰۴", "rest")]),
        (dt.date(2025, 4, 1), 5, [("برنامه‌ریزی سال ۱۴۰۴", "late")]),
        (dt.date(2025, 4, 1), 1, []),  # the programme has no further year
    ],
)
def test_the_next_year_waits_to_be_planned(running, facilitator, monkeypatch, day, years, shown):
    cluster(years=running.year.ordinal + years - 1)
    monkeypatch.setattr(queues, "today", lambda: day)

    assert [(item.title, item.kind) for item in queues.waiting_items(facilitator)] == shown


def test_a_year_on_the_councils_table_waits_for_nobody(running, facilitator, supervisor):
    cluster(years=4)
    year = build_plans.planning_year(1404)
    plan = build_plans.draft(year, "100")
    assert len(queues.waiting_items(facilitator)) == 1
    assert queues.waiting_items(supervisor) == []

    build_plans.services.propose_plans(
        decision=build_plans.proposed_decision(running.year), plans=[plan], by=facilitator
    )

    assert queues.waiting_items(facilitator) == []


def test_a_year_whose_plans_are_approved_asks_for_its_next_step(client, facilitator, supervisor):
    year = build_plans.planning_year()
    (plan,) = build_plans.approved(year, "100", by=facilitator)
    page = "/admin/actionplans/actionplan/year/1403/"

    client.force_login(facilitator)

    def tasks():
        return [(item.title, item.url) for item in queues.next_steps(facilitator)]

    asked = [tasks()]
    services.approve_year(year=year, by=facilitator)
    asked.append(tasks())
    client.post(f"{page}start/")
    asked.append(tasks())

    assert asked == [[("تصویب سال ۱۴۰۳", page)], [("شروع سال ۱۴۰۳", page)], []]
    assert queues.next_steps(supervisor) == []
    plan.refresh_from_db()
    assert plan.state == "running"
