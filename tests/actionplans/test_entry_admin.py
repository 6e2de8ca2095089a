"""Progress reports, readings and evidence in the admin."""

import datetime as dt
from decimal import Decimal

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.models import Evidence, IndicatorReading, ProgressEntry
from filing.models import StateChange
from tests.actionplans import build_plans
from tests.support import build

pytestmark = pytest.mark.django_db
SHAHRIVAR = dt.date(2024, 9, 21)


def test_adding_leads_to_the_progress_page_of_the_named_plan(desk, plan, activity):
    page = reverse("admin:actionplans_actionplan_progress", args=[plan.pk])
    sheet = reverse("admin:actionplans_progress_desk")
    plans = reverse("admin:actionplans_actionplan_changelist")

    for model, row, other in (("progressentry", activity, sheet), ("indicatorreading", build.indicator(plan), plans)):
        url, name = reverse(f"admin:actionplans_{model}_add"), row._meta.model_name
        assert [desk.get(url, {name: key}).url for key in (row.pk, "", "²", "9" * 30)] == [page, other, other, other]
        assert desk.post(url, {name: row.pk, "as_of": "1403/06/31", "percent": "4", "value": "4"}).status_code == 409
    assert (ProgressEntry.objects.count(), IndicatorReading.objects.count()) == (0, 0)


def test_an_entry_is_neither_changed_nor_deleted_in_admin(client, administrator, staff, activity):
    entry = build.entry(activity)
    for person in (administrator, staff):
        client.force_login(person)
        change = client.post(reverse("admin:actionplans_progressentry_change", args=[entry.pk]), {"percent": "1"})
        delete = client.post(reverse("admin:actionplans_progressentry_delete", args=[entry.pk]), {"post": "yes"})
        assert [change.status_code, delete.status_code] == [403, 403]

    assert ProgressEntry.objects.get().percent == Decimal("50.00")


def test_evidence_is_released_to_everyone_with_a_line_in_the_book(client, facilitator, activity):
    entry = build.entry(activity, by=facilitator)
    evidence = build_plans.evidence(entry, by=facilitator)
    client.force_login(facilitator)

    response = client.post(
        reverse("admin:actionplans_evidence_change", args=[evidence.pk]), {"caption": "گزارش", "is_public": "on"}
    )

    released, change = Evidence.objects.get(), StateChange.objects.first()
    assert response.status_code == 302
    assert (released.caption, released.is_public) == ("گزارش", True)
    assert (change.object_key, change.old, change.new) == (entry.key, "evidence private", "evidence public")


def test_every_list_and_row_opens(client, staff, facilitator, supervisor, plan, activity, case):
    indicator = build.indicator(plan)
    entry = services.record_entry(activity=activity, as_of=SHAHRIVAR, percent=Decimal(10), by=facilitator)
    services.record_reading(indicator=indicator, as_of=SHAHRIVAR, value=Decimal(10), by=facilitator)
    services.verify_entry(entry=entry, by=supervisor)
    services.lock_month(year=plan.year, month=5, by=facilitator)
    build_plans.evidence(entry, by=facilitator)
    client.force_login(staff)

    for name in ["progressentry", "indicatorreading", "verification", "baseline", "monthlock", "evidence"]:
        with case(name=name):
            listed = client.get(reverse(f"admin:actionplans_{name}_changelist"))
            [row] = listed.context["cl"].result_list
            opened = client.get(reverse(f"admin:actionplans_{name}_change", args=[row.pk]))

            assert [listed.status_code, opened.status_code] == [200, 200]
