"""“Plans” opens the current year, and every other year is one click away."""

import re

import pytest
from django.urls import reverse

from council.models import Cluster, ProgramYear
from persian.jalali import today, year_of
from tests.support import build

pytestmark = pytest.mark.django_db
PLANNING = reverse("admin:actionplans_planning")


@pytest.fixture(autouse=True)
def _signed_in(client, facilitator):
    client.force_login(facilitator)


def test_the_current_year_opens_though_later_ones_are_in_planning(client):
    current = year_of(today())
    build.year(current, ordinal=1)
    for later in (1, 2):
        build.year(current + later, ordinal=1 + later, state="planning")

    page = client.get(PLANNING, follow=True)
    switch = re.search(r'id="year-switch">(.*?)</details>', page.text, re.DOTALL)[1]
    reached = [client.get(link, follow=True).request["PATH_INFO"] for link in re.findall('href="([^"]+)"', switch)]

    assert page.request["PATH_INFO"] == reverse("admin:actionplans_year", args=[current])
    assert reached == [
        *(reverse("admin:actionplans_year", args=[current + later]) for later in (2, 1, 0)),
        reverse("admin:council_programyear_changelist"),
        PLANNING,
    ]


def test_a_cluster_in_its_second_year_begins_with_that_year(client):
    current = year_of(today())
    Cluster.objects.create(name="خوشه فرش", province="فارس", first_year=current - 1, years=3)

    client.post(PLANNING, {"year": client.get(PLANNING).context["next_year"]})

    assert list(ProgramYear.objects.values_list("year", "ordinal")) == [(current, 2)]


def test_programme_years_are_linked_before_the_current_year_is_opened(client):
    build.year(year_of(today()) - 1, ordinal=1)

    assert f'href="{reverse("admin:council_programyear_changelist")}"' in client.get(PLANNING).text
