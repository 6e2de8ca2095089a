import datetime as dt

import pytest
import time_machine

from tests.members import build_firms
from tests.simulation.browser import Browser
from tests.support import build


@pytest.fixture(autouse=True)
def clock(db):
    """20 January 2025 is 1 Bahman 1403."""
    with time_machine.travel(dt.datetime(2025, 1, 20, 8, 30, tzinfo=dt.UTC)) as traveller:
        build.cluster()
        yield traveller


@pytest.fixture
def firm():
    return build_firms.firm("Karun", active_since=dt.date(2023, 1, 1))


@pytest.fixture
def plan():
    made = build.plan()
    build.activity(made)
    build.approve(made)
    return made


@pytest.fixture
def office(facilitator):
    return Browser(facilitator, before_request=lambda: None)
