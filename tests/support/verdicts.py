"""Compares who judged a plan's reports and readings on its page, in the API and in the CSV files."""

import csv
import io

from django.test import Client
from django.utils import timezone
from lxml import html

from actionplans.models import IndicatorReading, ProgressEntry
from opendata.bulk import csv_parts
from opendata.tables.indicators import READINGS
from opendata.tables.plans import ENTRIES
from tests.support.replacing import is_outdated

OFFICE_WORDS = {"Entered by mistake", "Import undone", "Replaced"}


def api_rows(table, plan):
    rows, url = {}, f"/api/v1/{table.name}?plan={plan.key}"
    while url:
        page = Client().get(url).json()
        rows |= {row["key"]: row for row in page["rows"]}
        url = page["next"]
    return rows


def csv_rows(table):
    text = "".join(csv_parts(table)).removeprefix("\ufeff")
    return {row["key"]: row for row in csv.DictReader(io.StringIO(text))}


def assert_same_roles(plan, supervisor):
    """The role of each step is taken from the account that made it, not from the flags that the portal reads."""
    page = html.fromstring(Client().get(f"/en/progress/{plan.year.year}/plans/{plan.number}/history/?reports=all").text)
    for name, table, reports in (
        ("entry", ENTRIES, ProgressEntry.objects.filter(activity__plan=plan)),
        ("reading", READINGS, IndicatorReading.objects.filter(indicator__plan=plan)),
    ):
        sources = [api_rows(table, plan), csv_rows(table)] if reports else []
        for report in reports:
            steps = list(report.verifications.order_by("pk"))
            by_office = [step.by_id != supervisor.pk or bool(step.is_replacement) for step in steps]
            verdict = report.verifications.filter(by=supervisor, is_replacement=None).order_by("pk").last()
            is_replaced = is_outdated(report)
            (row,) = page.xpath(f"//li[@id='{name}-{report.pk}']")
            words = [*row.xpath("p[@class='note']/b/text()"), *(last.text for last in row.find_class("st"))]
            assert [word in OFFICE_WORDS for word in words] == ([True] if is_replaced else by_office), report.key
            for row in (source[report.key] for source in sources):
                assert row["verdict"] == (steps[-1].verdict if steps else "returned" if is_replaced else "waiting"), row
                assert (row["replaced"] in (True, "true")) == ("Replaced" in words), row
                assert (row["withdrawn"] in (True, "true")) == any(by_office), row
                assert row["reason"] == (verdict.reason if verdict else ""), row
                assert (row["judged_on"] or None) == (verdict and timezone.localdate(verdict.at).isoformat()), row
