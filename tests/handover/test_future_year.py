"""A year that has not begun has no handover figure."""

import datetime as dt

import pytest
import time_machine

from reports.domain.wording.remedied import readiness_at
from reports.registries.year_counts import summarised_years
from tests.handover import build_handover
from tests.reports.shown import shown
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("days", "is_shown"), [(-1, False), (0, True)])
def test_readiness_waits_for_the_year(client, days, is_shown):
    build.cluster(years=5)
    build_handover.criterion(3, as_of=build.APPROVAL_DAY)
    year = build.year(1404, "planning")

    with time_machine.travel(year.start + dt.timedelta(days=days)):
        assert ("ready for handover" in shown(client.get("/en/progress/1404/")).text) is is_shown
        assert bool(readiness_at(summarised_years().get(pk=year.pk))) is is_shown  # which the comparison prints
