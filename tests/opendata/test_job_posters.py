"""The one value of the open data that comes from the catalogue."""

import pytest

from tests.members import build_firms
from tests.trainings import build_jobs


@pytest.mark.django_db
def test_unnamed_poster_keeps_its_value(client):
    build_jobs.vacancy(firm=build_firms.producer())

    [row] = client.get("/api/v1/jobs").json()["rows"]

    assert row["offered_by"] == "یکی از اعضای خوشه"
