"""The API's ``status`` is null without a verdict, and its description says what to read instead."""

import re

import pytest

from opendata.tables.figures import PROGRESS
from tests.support.surfaces import text_at
from tests.support.unverified_year import TODAY, build_year

pytestmark = pytest.mark.django_db
ADVICE = "Where “verified” is null, read “reported” and “expected_as_reported” instead."


def test_unverified_plan_has_no_status(client, time_machine):
    time_machine.move_to(TODAY)
    build_year()

    row = client.get("/api/v1/progress?year=1403").json()["rows"][-1]

    assert row["status"] is None
    assert row["verified"] is None
    assert float(row["reported"]) == 100
    assert float(row["expected_as_reported"]) == 50


def test_dictionary_explains_status(client):
    text = text_at(client, "/en/open-data/progress/")

    assert "Rates the plan’s verified progress." in text
    assert ADVICE in text


def test_advice_names_real_fields():
    assert set(re.findall("“(.*?)”", ADVICE)) <= {field.name for field in PROGRESS.fields}
