"""One plan's progress page: its activities and indicators, on a date that is valid for it."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans.models import ActionPlan, Evidence, IndicatorReading, ProgressEntry
from council.models import InstitutionAgent, ProgramYear
from tests.actionplans.build_desk import PDF, approved_plan, entries, row
from tests.support import build

pytestmark = pytest.mark.django_db
TODAY = dt.date(2024, 11, 10)


@pytest.fixture
def plan(client, facilitator):
    with time_machine.travel("2024-11-10T10:00+03:30"):
        client.force_login(facilitator)
        yield approved_plan("50", "50")[0]


def url(plan):
    return f"/en/admin/actionplans/progress/{plan.pk}/"


def send(client, plan, values, as_of=TODAY, act="save"):
    return client.post(url(plan), values | {"act": act, "key": "one", "as_of": as_of, "shown_on": TODAY})


def test_it_lists_one_plan_and_folds_only_what_is_finished(client, plan):
    approved_plan()
    done, disputed = plan.activities.order_by("number")
    build.entry(done, Decimal(100), verified=Decimal(100))
    build.entry(disputed, Decimal(100), verified=Decimal(80))
    build.reading(build.indicator(plan), 12, verified=10, as_of=TODAY)
    build.indicator(plan, is_removed=True)

    [group] = client.get(url(plan)).context["groups"]

    activity, indicator = (form.line for form in group.open)
    assert activity.pk == disputed.pk
    assert indicator.value == 10
    assert [form.line.pk for form in group.folded] == [done.pk]


def test_a_page_sent_twice_records_once_with_evidence(client, plan):
    activity, prefix = plan.activities.first(), f"i{build.indicator(plan).pk}"

    for _time in range(2):
        files = {f"{name}-evidence": SimpleUploadedFile("list.pdf", PDF) for name in (prefix, f"a{activity.pk}")}
        sent = send(client, plan, row(activity, "70") | {f"{prefix}-value": "۲۲"} | files)

    assert sent.url == f"{url(plan)}?as_of=1403-08-20"
    assert (entries(activity), IndicatorReading.objects.get().value, Evidence.objects.count()) == ([70], 22, 2)


def test_a_refused_row_keeps_its_text_and_file_and_nothing_is_recorded(client, plan):
    activity, prefix = plan.activities.first(), f"i{build.indicator(plan).pk}"
    reading = {f"{prefix}-note": "Two more", f"{prefix}-evidence": SimpleUploadedFile("list.pdf", PDF)}

    page = send(client, plan, row(activity, "70") | reading)

    assert (entries(activity), IndicatorReading.objects.count()) == ([], 0)
    assert [text for text in ("Enter the value so far.", "Two more", "list.pdf") if text not in page.text] == []


def test_a_plan_approved_today_opens_on_today_and_refuses_other_dates_without_loss(client, plan):
    activity = build.activity(build.plan())
    build.approve(activity.plan, in_force_on=TODAY)

    assert client.get(url(activity.plan)).context["dates"].spans == [(TODAY, TODAY)]
    assert url(activity.plan) in client.get("/en/admin/actionplans/progress/").text
    for day, error in [("2024-11-09", "not in progress on this date"), ("2024-11-11", "future"), ("", "Fill in")]:
        page = send(client, activity.plan, row(activity, "70", narrative="Typed"), as_of=day)
        assert error in page.context["dates"].errors["as_of"][0]
        assert "Typed</textarea>" in page.text
    assert entries(activity) == []


def test_an_activity_added_after_the_chosen_date_is_not_dropped_silently(client, plan):
    added = build.activity(plan)
    build.approve(plan, in_force_on=TODAY)

    page = send(client, plan, row(added, "70", narrative="Typed"), as_of="2024-11-01")

    assert ("take no report on this date" in page.text, "Typed</textarea>" in page.text, entries(added)) == (
        True,
        True,
        [],
    )


def test_a_plan_stopped_meanwhile_gives_the_text_back_and_then_opens_on_its_last_day(client, plan):
    ActionPlan.objects.update(state="stopped", stopped_on=TODAY, stopped_by=plan.approved_by)

    page = send(client, plan, row(plan.activities.first(), "70", narrative="What was typed here"))

    assert ("What was typed here" in page.text, ProgressEntry.objects.count()) == (True, 0)
    assert client.get(url(plan)).context["sheet"].as_of == TODAY - dt.timedelta(days=1)


def test_showing_another_date_records_nothing(client, plan):
    page = send(client, plan, row(plan.activities.first(), "70"), as_of="2024-11-01", act="show")

    assert (page.context["sheet"].as_of.day, 'value="70"' in page.text, ProgressEntry.objects.count()) == (1, True, 0)


def test_there_is_no_form_where_nothing_can_be_recorded(client, plan):
    build.indicator(plan)
    for state, reason in [("approved", "once the year has started"), ("closed", "No reports are awaiting")]:
        ProgramYear.objects.update(state=state)
        page = client.get(url(plan))
        assert (page.context["has_form"], reason in page.text) == (False, True)


def test_a_lead_institution_can_open_one_of_its_plans(client, plan):
    lead, person = build.institution("lead"), build.user()
    InstitutionAgent.objects.create(institution=lead, user=person)
    own = [approved_plan(lead=lead)[0] for _plan in range(2)]
    client.force_login(person)

    for asked, shown in [(own[1], own[1:]), (plan, own)]:
        page = client.get(reverse("actionplans:own"), {"plan": asked.pk})
        assert [led.plan for led in page.context["plans"]] == shown
