"""Two people enter the first meeting of a year after the programme at once."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest
from django.urls import reverse

from council.models import Meeting
from tests.support import build

pytestmark = pytest.mark.race


def add_meeting(year, session):
    return session.post(reverse("admin:council_meeting_add"), {"held_on": f"{year}/02/01", "call": "1"}).status


def test_year_is_opened_once(portal, facilitator, staff):
    build.cluster(first_year=1390)
    sessions = [portal.session(person) for person in (facilitator, staff)]
    for year in range(1393, 1403):
        with ThreadPoolExecutor(2) as pool:
            statuses = list(pool.map(partial(add_meeting, year), sessions))

        assert statuses == [302, 302]
        assert {meeting.number for meeting in Meeting.objects.filter(year__year=year)} == {1, 2}
