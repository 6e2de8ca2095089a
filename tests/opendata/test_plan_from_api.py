"""The figures of a plan's page can be rebuilt from the API alone."""

import datetime as dt
import re
from decimal import Decimal

import pytest
from django.utils.html import strip_tags

from actionplans.models import Indicator
from tests.opendata.test_api import keys, rows_of
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("world")]
DAY = "2024-09-20"


def latest(rows, column):
    """The newest value up to ``DAY`` that was not returned."""
    counted = [row for row in rows if row["as_of"] <= DAY and row["verdict"] != "returned" and row[column] is not None]
    return Decimal(max(counted, key=lambda row: (row["as_of"], row["ordinal"]))[column]) if counted else 0


def planned(activity):
    start, finish, day = map(dt.date.fromisoformat, (activity["start"], activity["finish"], DAY))
    if activity["profile"] == "milestone" or day >= finish:
        return 100 * (day >= finish)
    return Decimal(100 * max(0, (day - start).days + 1)) / ((finish - start).days + 1)


def rebuilt(client):
    tables = ("activities", "entries", "indicators", "readings", "funding", "payments")
    activities, entries, (indicator,), readings, funding, payments = (
        rows_of(client, name, plan="1403/1") for name in tables
    )

    def weighted(percent_of):
        return sum(Decimal(activity["weight"]) * percent_of(activity) for activity in activities) / 100

    def progress(column):
        return weighted(lambda one: latest([row for row in entries if row["activity"] == one["number"]], column))

    return {
        "planned": weighted(planned),
        "reported": progress("percent"),
        "verified": progress("verified_percent"),
        "start": Decimal(indicator["start_value"]),
        "target": Decimal(indicator["target"]),
        "reading": latest(readings, "value"),
        "verified reading": latest(readings, "verified_value"),
        "pledged": sum(row["pledged"] for row in funding),
        "approved": sum(row["approved"] for row in funding),
        "paid": sum(row["amount"] for row in payments if not row["is_reversed"] and row["paid_on"] <= DAY),
    }


def test_the_api_gives_every_figure_of_a_plan_page(client):
    figures = rebuilt(client)
    text = strip_tags(client.get("/en/progress/1403/plans/1/history/", {"as_of": DAY}).text.replace("<", " <"))
    on_page = {Decimal(number.replace(",", "")) for number in re.findall(r"\d[\d,]*(?:\.\d+)?", text)}

    assert figures == {
        "planned": 50, "reported": 40, "verified": 15, "start": 11, "target": 137, "reading": 73,
        "verified reading": 53, "pledged": 9_000_000, "approved": 7_000_000, "paid": 3_500_000,
    }  # fmt: skip
    assert {name: figure for name, figure in figures.items() if figure not in on_page} == {}


def test_rows_have_the_keys_that_exports_and_annual_reports_use(client, world):
    (funding,) = rows_of(client, "funding")

    assert (funding["key"], world.funding.key, funding["paid"]) == ("1403/1/f3", "1403/1/f3", 3_500_000)
    assert keys(rows_of(client, "payments")) == [payment.key for payment in world.payments]
    assert keys(rows_of(client, "indicators")) == [world.indicator.key]
    readings = world.indicator.readings.order_by("pk")
    assert readings
    assert keys(rows_of(client, "readings")) == [one.key for one in readings]


def test_verified_readings_can_be_asked_for(client):
    rows = rows_of(client, "readings", verdict="verified")

    assert [(row["value"], row["verified_value"]) for row in rows] == [("58.00", "53.00")]


def test_a_target_that_is_not_approved_yet_stays_private(client, world):
    version = world.one.baselines.create(version=2, weight=60, decision=world.decision, in_force_on="2024-06-01")
    version.targets.create(indicator=world.indicator, target=140)
    Indicator.objects.filter(pk=world.indicator.pk).update(target=500)
    build.indicator(world.draft)

    assert [row["target"] for row in rows_of(client, "indicators")] == ["140.00"]
