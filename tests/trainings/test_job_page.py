"""The public page of a vacancy."""

import pytest

from members.models import DirectoryEntry
from members.services import publish_firm
from tests.reports.shown import section, shown
from tests.trainings import build_jobs

pytestmark = pytest.mark.django_db


def test_only_listed_employer_has_a_card(client):
    firm = build_jobs.vacancy().firm
    publish_firm(firm)
    assert str(firm) in section(client.get("/en/jobs/1/"), "employer").text
    DirectoryEntry.objects.all().delete()
    assert shown(client.get("/en/jobs/1/")).all(id="employer") == []


@pytest.mark.parametrize("path", ["/en/jobs/", "/en/jobs/1/"])
def test_no_applying_without_messages(client, no_messages, path):
    build_jobs.vacancy()
    page = client.get(path).text
    assert "To apply, contact the secretariat." in page
    assert "/apply/" not in page
    assert "in a few lines" not in page
