"""Fixtures that several test files of this app use."""

import pytest

from tests.simulation.browser import Browser
from tests.support import build


@pytest.fixture
def office(staff):
    build.cluster()
    return Browser(staff, before_request=lambda: None)
