"""Last year's plans as the portal itself gives them out are a file from which the next year is planned."""

from decimal import Decimal

import pytest
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans.models import ActionPlan
from tests.actionplans import build_plans
from tests.editions import build_editions
from tests.reports.build_year import small_year

pytestmark = pytest.mark.django_db


def imported(client, content, name, **answers):
    """The drafts of 1404 that the file makes, as number, title, weight and activities."""
    address = reverse("admin:actionplans_import", args=[1404])
    page = client.post(address, {"file": SimpleUploadedFile(name, content)})
    assert (page.context["form"].errors, page.context["checked"].problems) == ({}, [])
    assert page.context["checked"].missing == []
    assert client.post(address, {"list": page.context["list"], "act": "write"}).status_code == 302
    return [
        (plan.number, plan.title, plan.weight, [*plan.activities.values_list("title", "weight")])
        for plan in ActionPlan.objects.filter(year__year=1404).order_by("number")
    ]


EXPECTED = [
    (1, "برنامه یکم", Decimal(60), [("کار پیوسته", Decimal(50)), ("نقطه پایان", Decimal(50))]),
    (2, "برنامه دوم", Decimal(40), [("فعالیت آزمایشی 1", Decimal(100))]),
]


def test_the_live_table_of_progress(client, facilitator):
    small_year()
    build_plans.planning_year(1404)
    client.force_login(facilitator)

    content = client.get("/progress/1403/report.csv?as_of=1403-06-31").content

    assert imported(client, content, "report.csv") == EXPECTED


def test_the_workbook_and_the_listing_of_a_frozen_edition(client, facilitator, case):
    edition = build_editions.frozen()
    build_plans.planning_year(1404)
    client.force_login(facilitator)

    files = edition.files.filter(kind__in=["xlsx", "csv"])
    assert {made.kind for made in files} == {"xlsx", "csv"}

    for made in files:
        with case(kind=made.kind, language=made.language), default_storage.open(made.file.path) as file:
            found = imported(client, file.read(), f"report.{made.kind}")
            assert [(number, weight, [row[1] for row in rows]) for number, _title, weight, rows in found] == [
                (number, weight, [row[1] for row in rows]) for number, _title, weight, rows in EXPECTED
            ]


def test_the_tables_of_open_data_one_after_the_other(client, facilitator):
    """The table of activities names its plans by number only: they are the drafts that the first file made."""
    small_year()
    build_plans.planning_year(1404)
    client.force_login(facilitator)

    for name in ("plans", "activities"):
        content = b"".join(client.get(f"/open-data/{name}.csv").streaming_content)
        found = imported(client, content, f"{name}.csv")

    assert found == EXPECTED
