"""What plans copied from a decision or a verdict follows its correction, and a revocation restores only its own."""

import datetime as dt
from decimal import Decimal
from importlib import import_module

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, connection, transaction
from django.db.migrations.loader import MigrationLoader
from django.urls import reverse

from actionplans import services
from actionplans.models import ActionPlan, Activity, Baseline, PlanProposal
from council.models import Cluster, Decision, Meeting, ProgramYear
from council.services import adopt_decision, revoke_decision
from filing import data_checks
from filing.corrections import correct, write
from filing.models import ValueCorrection
from tests.actionplans import build_plans
from tests.council.build_council import council, held_meeting, proposal
from tests.support import build

pytestmark = pytest.mark.django_db
Act = PlanProposal.Act
MAY, JULY, AUGUST = build.APPROVAL_DAY, dt.date(2024, 7, 21), dt.date(2024, 8, 1)
repair = import_module("actionplans.migrations.0018_repair_dates_and_leftovers")


def migrate(step):
    step(MigrationLoader(connection).project_state().apps, None)


@pytest.fixture
def decide(staff):
    """Adopt one decision for each (plan, act, payload), all at one meeting on a day. Returns the last."""
    build.rule()
    seats = council(3)

    def adopt(day, *acts):
        meeting = held_meeting(seats, held_on=day)
        for plan, act, payload in acts:
            decision = proposal(meeting)
            services.propose_plans(decision=decision, plans=[plan], act=act, payload=payload, by=staff)
            decision = adopt_decision(decision=decision, by=staff)
        return decision

    return adopt


@pytest.fixture
def plans(staff, decide):
    """Two running plans, approved by two decisions of one meeting in May."""
    year = build_plans.planning_year()
    drafts = [build_plans.draft(year, "50") for _one in range(2)]
    build.indicator(drafts[0], target=Decimal(100))
    decide(MAY, *[(plan, Act.APPROVE, {}) for plan in drafts])
    services.approve_year(year=year, by=staff)
    services.start_year(year=year, by=staff)
    return list(year.plans.order_by("number"))


def fresh(row):
    return type(row).objects.get(pk=row.pk)


def redate(decision, day, by):
    meeting = decision.agenda_item.meeting
    Meeting.objects.filter(pk=meeting.pk).update(state=Meeting.State.PUBLISHED)
    correct(row=meeting, values={"held_on": day}, reason="تاریخ نادرست", by=by)


# Revocation --------------------------------------------------------------------
def test_a_revocation_keeps_what_was_corrected_since(staff, plans, decide):
    plan = plans[0]
    amendment = decide(JULY, (plan, Act.AMEND, {"targets": {"1": "120"}, "objective": "هدف تازه"}))
    correct(row=plan, values={"title": "عنوان درست"}, reason="غلط تایپی", by=staff)

    revoke_decision(decision=amendment, by=staff, why="اشتباه ثبت شد")

    assert (fresh(plan).title, fresh(plan).objective, plan.indicators.get().target) == ("عنوان درست", "", 100)


def test_a_revocation_restores_an_activity_with_its_earlier_correction(staff, plans, decide):
    activity = plans[0].activities.get()
    typo = activity.title
    correct(row=activity, values={"title": "درست"}, reason="غلط تایپی", by=staff)
    changed = {"number": 1, "title": typo, "done_when": "تازه", "finish": "2025-01-19"}
    amendment = decide(JULY, (plans[0], Act.AMEND, {"activities": [changed]}))

    revoke_decision(decision=amendment, by=staff, why="اشتباه ثبت شد")

    now = fresh(activity)
    assert (now.title, now.done_when, now.finish) == ("درست", "", activity.finish)
    assert now.slips == {"title": {typo: "درست"}}


def test_an_approval_is_not_revoked_under_a_later_stop(staff, decide):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    approval, stop = decide(MAY, (plan, Act.APPROVE, {})), decide(JULY, (plan, Act.STOP, {}))

    with pytest.raises(ValidationError) as refusal:
        revoke_decision(decision=approval, by=staff, why="اشتباه")

    assert (refusal.value.code, fresh(plan).stopped_by) == ("later", stop)


def test_a_year_is_no_longer_approved_as_of_a_revoked_decision(staff, decide):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    decide(MAY, (plan, Act.APPROVE, {}))
    amendment = decide(JULY, (plan, Act.AMEND, {"title": "تازه"}))
    services.approve_year(year=plan.year, by=staff)

    revoke_decision(decision=amendment, by=staff, why="اشتباه")

    assert fresh(plan.year).approved_on == MAY


# A corrected date --------------------------------------------------------------
@pytest.mark.engines
@pytest.mark.parametrize("day", [dt.date(2024, 5, 1), dt.date(2024, 6, 1)])
def test_baselines_and_the_year_follow_the_date_of_their_meeting(client, staff, plans, day):
    redate(plans[0].approved_by, day, staff)

    assert [row.in_force_on for row in Baseline.objects.all()] == [day, day]
    assert ValueCorrection.objects.filter(model="actionplans.baseline", value=day.isoformat()).count() == 2
    assert client.get("/api/v1/years").json()["rows"][0]["approved_on"] == day.isoformat()


@pytest.mark.engines
def test_a_baseline_still_changes_in_no_other_way(plans):
    baseline = Baseline.objects.first()
    baseline.in_force_on = JULY

    with pytest.raises(IntegrityError), transaction.atomic():
        baseline.save()


def test_a_stop_follows_unless_the_council_named_its_day(client, staff, plans, decide):
    stop = decide(JULY, (plans[0], Act.STOP, {}), (plans[1], Act.STOP, {"stopped_on": JULY.isoformat()}))

    redate(stop, AUGUST, staff)

    assert [row["stopped_on"] for row in client.get("/api/v1/plans").json()["rows"]] == ["2024-08-01", "2024-07-21"]


def test_a_date_that_puts_baselines_out_of_order_is_refused_whole(staff, plans, decide):
    decide(JULY, (plans[0], Act.AMEND, {"title": "تازه"}))

    with pytest.raises(ValidationError) as refusal:
        redate(plans[0].approved_by, AUGUST, staff)

    assert refusal.value.code == "order"
    assert sorted(row.in_force_on for row in Baseline.objects.all()) == [MAY, MAY, JULY]


@pytest.mark.engines
def test_the_migration_moves_what_stayed_behind(staff, plans, decide):
    decide(JULY, (plans[0], Act.STOP, {}))
    for decision in Decision.objects.all():  # as 0.2.0 corrected a date
        day = decision.adopted_on + dt.timedelta(3)
        write(decision, "adopted_on", day, "تاریخ نادرست", staff)
        Decision.objects.filter(pk=decision.pk).update(adopted_on=day)

    migrate(repair.follow_decisions)
    migrate(repair.follow_decisions)

    may_18 = dt.date(2024, 5, 18)
    assert [row.in_force_on for row in Baseline.objects.all()] == [may_18, may_18]
    assert (ProgramYear.objects.get().approved_on, fresh(plans[0]).stopped_on) == (may_18, dt.date(2024, 7, 24))


# Verdicts after the year was closed --------------------------------------------
@pytest.fixture
def entries(staff, plans):
    """Of a closed year: one activity reported as complete and one at 80 percent, neither verified."""
    Cluster.objects.update(years=4)  # so that a year follows
    rows = [
        build.entry(plan.activities.get(), Decimal(percent)) for plan, percent in zip(plans, (100, 80), strict=True)
    ]
    services.close_year(year=plans[0].year, by=staff)
    return rows


def leftovers():
    return list(Activity.objects.to_take_along().values_list("plan__number", flat=True))


def test_what_is_left_over_follows_late_verdicts(entries, supervisor):
    assert leftovers() == [2]

    for entry, percent in zip(entries, (70, 100), strict=True):
        services.verify_entry(entry=entry, by=supervisor, percent=Decimal(percent), reason="در بازدید دیده شد")

    assert list(Activity.objects.order_by("plan__number").values_list("after_year", flat=True)) == ["goes_on", ""]


def test_a_corrected_report_that_completes_an_activity_settles_it(entries, supervisor, facilitator):
    services.return_entry(entry=entries[0], by=supervisor, reason="سند ندارد")
    assert leftovers() == [1, 2]

    services.record_entry(activity=entries[0].activity, as_of=entries[0].as_of, percent=Decimal(100), by=facilitator)

    assert leftovers() == [2]


def test_the_migration_settles_what_is_left_over(entries):
    for entry, percent in zip(entries, (70, 100), strict=True):
        build.verification(entry, percent=Decimal(percent))

    migrate(repair.settle_leftovers)

    assert leftovers() == [1]


# What only staff can judge -----------------------------------------------------
def found(name):
    return [finding.key for finding in data_checks.open_findings(f"plans.{name}")]


def test_a_correction_that_a_revocation_undid_is_listed(staff, plans, decide):
    amendment = decide(JULY, (plans[0], Act.AMEND, {"targets": {"1": "120"}}))
    correct(row=plans[0], values={"title": "عنوان درست"}, reason="غلط تایپی", by=staff)
    revoke_decision(decision=amendment, by=staff, why="اشتباه")
    assert found("lost_corrections") == []

    ActionPlan.objects.filter(pk=plans[0].pk).update(title=plans[0].title)

    assert found("lost_corrections") == [str(ValueCorrection.objects.get().pk)]


def test_double_copies_and_unverified_starts_are_listed(client, staff, plans):
    year, source = build_plans.planning_year(1404), plans[0].indicators.get()
    build.reading(source, Decimal(127), JULY, verified=Decimal(127))
    build.reading(source, Decimal(131), AUGUST)
    first, second = (build.plan(year=year, title=plans[0].title) for _time in range(2))
    wrong = build.indicator(first, baseline_value=131, baseline_on=AUGUST)
    build.indicator(second, baseline_value=127, baseline_on=JULY)

    assert (found("copied_twice"), found("wrong_starts")) == ([str(second.pk)], [str(wrong.pk)])
    client.force_login(staff)
    assert (
        reverse("admin:actionplans_actionplan_change", args=[second.pk])
        in client.get(reverse("admin:data_review")).text
    )
