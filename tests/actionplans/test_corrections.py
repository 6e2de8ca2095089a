"""Ways back for reports, verdicts, imports, visits, months and years."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.registries.waiting import Kind
from actionplans import services
from actionplans.domain.awaited import awaiting_word
from actionplans.domain.leftovers import open_in
from actionplans.domain.working_years import Backlog, running_years
from actionplans.hooks import queues
from actionplans.models import IndicatorReading, MonthLock, ProgressEntry
from actionplans.services import leading, returns
from actionplans.services.months import may_unlock
from actionplans.services.taking_back import has_progress
from council.models import ProgramYear
from filing.models import ImportBatch
from filing.withholding.registry import change_page
from post.models import Message
from reports.hooks.following import news_of_plans
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
JUNE, JULY, AUGUST = (dt.date(2024, month, 20) for month in (6, 7, 8))


def url(name, *args):
    return reverse(f"admin:actionplans_{name}", args=args)


def waiting():
    return list(ProgressEntry.objects.to_correct())


def take_step(client, row, step, values):
    address = url(f"{row._meta.model_name}_{step}", row.pk)
    assert address in client.get(change_page(row)).text
    return submit_form(client, address, values)


@pytest.fixture
def report(activity, facilitator):
    return lambda day, percent=40: services.record_entry(activity=activity, as_of=day, percent=percent, by=facilitator)


@pytest.fixture
def returned(report, supervisor):
    """Returned after both an earlier-dated and a later-dated report were entered."""
    row = report(JULY)
    report(JUNE)
    report(AUGUST)
    services.return_entry(entry=row, by=supervisor, reason="No evidence")
    return row


@pytest.fixture
def sent(activity):
    return activity.lead_reports.create(institution=build.institution(), text="Held", percent=10, sent_by=build.user())


@pytest.mark.parametrize(("day", "waits"), [(JUNE, True), (JULY, False), (AUGUST, False)])
def test_what_answers_a_return(returned, report, facilitator, day, waits):
    assert waiting() == [returned]

    answer = report(day)
    assert bool(waiting()) is waits

    returns.withdraw_report(row=answer, reason="Wrong activity", by=facilitator)
    assert waiting() == [returned]


def test_closed_year_takes_the_correction(desk, plan, returned, report, staff):
    services.close_year(year=plan.year, by=staff)
    assert Backlog().returned == {plan.year_id: 1}
    assert "No evidence" in desk.get(url("progress_desk")).text
    assert "No evidence" in desk.get(url("actionplan_progress", plan.pk)).text
    with pytest.raises(ValidationError):
        report(JUNE)

    report(JULY)

    with pytest.raises(ValidationError):
        report(AUGUST)


def test_readings_wait_alike(desk, plan, supervisor):
    indicator = build.indicator(plan)
    readings = [build.reading(indicator, 5, day) for day in (AUGUST, JULY, JUNE)]

    for reading in readings[:2]:
        services.return_reading(reading=reading, by=supervisor, reason="Count again")

    assert Backlog().returned == {plan.year_id: 2}
    assert len(desk.get(url("progress_desk")).context["table"].rows[0].returned) == 2
    assert open_in(plan.year).returned == [indicator]
    assert "Count again" in desk.get(url("actionplan_progress", plan.pk)).text


def test_whole_import_is_returned(supervisor_client, plan, report, facilitator, supervisor):
    rows = [report(JULY, 100), report(JUNE)]
    services.verify_entry(entry=rows[0], by=supervisor)
    services.close_year(year=plan.year, by=facilitator)
    batch = ImportBatch.objects.create(
        kind="progress", subject="1403", by=facilitator, created=[row.pk for row in rows]
    )
    with pytest.raises(ValidationError, match="someone else"):
        returns.return_import(batch=batch, reason="Mine", by=facilitator)
    for page in (url("import_review", batch.pk), change_page(rows[0])):
        assert url("import_return", batch.pk) in supervisor_client.get(page).text

    submit_form(supervisor_client, url("import_return", batch.pk), {"reason": "Wrong month"})

    assert waiting() == rows
    assert plan.year.plans.get().state == "closed"
    with pytest.raises(ValidationError, match="already been returned"):
        returns.return_import(batch=batch, reason="Again", by=supervisor)


def test_imported_readings_are_returned(plan, supervisor):
    reading = build.reading(build.indicator(plan), 5, JULY, verified=5)
    batch = ImportBatch.objects.create(kind="readings", created=[reading.pk])

    returns.return_import(batch=batch, reason="Wrong unit", by=supervisor)

    assert list(IndicatorReading.objects.to_correct()) == [reading]


def test_mistaken_return_is_verified(supervisor_client, returned):
    values = {"verdict": "verified", "reason": "Found it"}
    for figure in ("", "140", "1.234", "-1"):
        assert take_step(supervisor_client, returned, "verdict", values | {"figure": figure}).status == 422

    take_step(supervisor_client, returned, "verdict", values)

    assert ProgressEntry.objects.verified().get().verified_percent == 40
    assert waiting() == []
    assert "not changed anything" in take_step(supervisor_client, returned, "verdict", values).text


def test_verdict_on_a_reading_is_changed(supervisor_client, plan):
    reading = build.reading(build.indicator(plan), 3, JULY)
    build.verification(None, reading=reading, value=3)

    take_step(supervisor_client, reading, "verdict", {"verdict": "verified", "figure": "2", "reason": "Miscounted"})

    assert reading.verifications.latest("pk").value == 2


def test_withdrawn_report_counts_nowhere(desk, plan, report, sent, facilitator):
    row = report(JULY)
    services.take_over(reports=[sent], entry=row, by=facilitator)

    take_step(desk, row, "withdraw", {"reason": "Wrong activity"})

    assert not has_progress(plan.year)
    assert open_in(plan.year).sent == [sent]
    assert waiting() == []
    assert "Entered by mistake" in desk.get(change_page(row)).text


def test_withdrawal_refusals(case, plan, report, staff, supervisor):
    row = report(JULY)
    causes = {
        "verified": lambda: services.verify_entry(entry=row, by=supervisor),
        "locked": lambda: services.lock_month(year=plan.year, month=4, by=staff),
        "closed": lambda: services.close_year(year=plan.year, by=staff),
        "undone": lambda: returns.withdraw_report(row=row, reason="Wrong", by=staff),
    }
    for code, cause in causes.items():
        with case(code=code):
            cause()
            with pytest.raises(ValidationError) as refusal:
                returns.withdraw_report(row=row, reason="Wrong", by=staff)
            assert refusal.value.code == code


def test_visit_is_withdrawn_and_restored(supervisor_client, plan, report, supervisor):
    visit, page = build.visit([plan], findings="Wrong workshop"), f"/en/progress/1403/plans/{plan.number}/history/"
    services.verify_entry(entry=report(JULY), by=supervisor, visit=visit)

    take_step(supervisor_client, visit, "withdraw", {"why": "Another plan"})
    assert not plan.year.visits.exists()
    assert f"visit-{visit.pk}" not in Client().get(page).text

    take_step(supervisor_client, visit, "restore", {"why": "It was right"})
    assert "Wrong workshop" in Client().get(page).text


def test_dismissal_is_reconsidered(desk, plan, sent, facilitator):
    services.pass_over(report=sent, answer="Repeated", by=facilitator)
    assert url("leadreport_reconsider", sent.pk) in desk.get(url("actionplan_progress", plan.pk)).text

    submit_form(desk, url("leadreport_reconsider", sent.pk), {"why": "Wrong row"})
    with pytest.raises(ValidationError, match="Only a dismissed"):
        leading.reconsider_lead_report(report=sent, why="Again", by=facilitator)

    services.close_year(year=plan.year, by=facilitator)
    assert Message.objects.filter(owner=sent.sent_by).count() == 3
    with pytest.raises(ValidationError, match="year is closed"):
        leading.reconsider_lead_report(report=sent, why="Late", by=facilitator)


def test_only_clerk_reopens_a_month(desk, plan, facilitator, staff, supervisor):
    services.lock_month(year=plan.year, month=4, by=facilitator)
    assert not may_unlock(facilitator)
    staff.groups.clear()
    assert not may_unlock(supervisor)

    submit_form(desk, url("month_reopen", 1403, 4), {"why": "Too early"})

    assert MonthLock.objects.locked_months(plan.year) == set()


def test_stale_stop_resumes_nothing(desk, plan, staff):
    funding = services.end_funding(funding=build.funding(plan, approved=1000), reason="No money", by=staff)

    desk.post(url("funding_end", funding.pk) + "?step=stop", {"why": "Budget cut"})

    assert plan.fundings.get().ended_because == "No money"


@pytest.fixture
def reopened(plan, activity, staff):
    services.close_year(year=plan.year, by=staff, ending=[activity])
    return services.take_back_step(year=plan.year, by=staff, why="A figure is missing")


def test_reopened_year_is_not_current(reopened):
    following = build.year(1404, state="approved")
    reopened.plans.update(lead=build.institution())

    assert ProgramYear.objects.current() == following
    assert running_years() == []
    assert not awaiting_word(reopened.end, since=reopened.end).exists()


@pytest.mark.parametrize(("percent", "mark"), [(90, "ends"), (100, "")])
def test_marks_survive_reopening(desk, reopened, plan, report, percent, mark):
    report(reopened.end, percent)

    submit_form(desk, url("year_close", 1403), button="Close the year")

    assert plan.activities.get().after_year == mark


def test_reopened_year_keeps_statuses(client, activity, reopened):
    build.entry(activity, 85, reopened.end, verified=85)

    assert "Mostly done" in client.get("/en/progress/1403/").text


def test_subscribers_hear_of_reversals(plan, report, supervisor, staff):
    row = report(JULY)
    services.verify_entry(entry=row, by=supervisor)
    services.close_year(year=plan.year, by=staff)
    since = timezone.now()
    services.take_back_step(year=plan.year, by=staff, why="A figure is missing")
    for entry in (row, report(AUGUST)):
        services.return_entry(entry=entry, by=supervisor, reason="No evidence")

    [news] = news_of_plans([plan.key.replace("/", "-")], since, timezone.now()).values()

    assert [one.title for one in news] == [
        "A verified report no longer counts",
        "The year was reopened for corrections",
    ]


def test_closing_names_missing_final_reports(desk, activity, report):
    build.entry(activity, 30, JUNE, verified=30)
    report(JULY)
    first = desk.get(url("year_close", 1403)).context["kinds"][0]
    assert first.rows[0][0] == f"\u2068{activity.plan}\u2069: last verified for 20 June 2024"

    build.entry(activity, 90, activity.finish, verified=90)
    assert first.title not in desk.get(url("year_close", 1403)).text


@pytest.mark.parametrize(("days", "kind"), [(90, Kind.REST), (91, Kind.LATE)])
def test_closing_is_overdue_after_90_days(plan, days, kind):
    with time_machine.travel(plan.year.end + dt.timedelta(days)):
        assert queues.unclosed_items([plan.year])[0].kind == kind


def test_published_year_stays_started(reopened, staff, monkeypatch):
    monkeypatch.setattr("filing.frozen._finders", [lambda row: ["Annual report"]])

    with pytest.raises(ValidationError, match="Annual report"):
        services.take_back_step(year=reopened, by=staff, why="Wrong plans")
