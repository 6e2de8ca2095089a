"""Fields for what a published source reported appear only where there is one."""

import pytest

from council.models import Cluster
from tests.support import build

pytestmark = pytest.mark.django_db
CLUSTER, INSTITUTIONS = "/en/admin/council/cluster/", "/en/admin/council/institution/"


@pytest.fixture
def text(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    return lambda path: client.get(path, follow=True).text


def test_cluster_shows_what_was_reported(text):
    build.cluster()
    assert "as reported" not in text(CLUSTER)
    Cluster.objects.update(reported_section_count=3)
    assert "Sectors, as reported" in text(CLUSTER)
    assert "Programme years, as reported" not in text(CLUSTER)


def test_year_shows_reported_plans(text):
    own, reported = build.year(1403), build.year(1404, state="planning", reported_plan_count=9)
    assert "as reported" not in text("/en/admin/council/programyear/add/")
    assert "as reported" not in text(f"/en/admin/council/programyear/{own.pk}/change/")
    assert "Plans, as reported" in text(f"/en/admin/council/programyear/{reported.pk}/change/")


def test_column_and_filter_need_a_source(text, long_lists):
    build.institution()
    assert "is_reported" not in text(INSTITUTIONS)
    build.source()
    assert "column-is_reported" in text(INSTITUTIONS)
    assert "is_reported__exact=1" in text(INSTITUTIONS)


def test_hidden_filter_still_works(text):
    build.institution(name="Chamber")
    assert "Chamber" in text(INSTITUTIONS + "?is_reported__exact=0")
    assert "Chamber" not in text(INSTITUTIONS + "?is_reported__exact=1")
