"""Fixtures that several test files of this app use."""

import pytest

from tests import build
from tests.simulation.browser import Browser


@pytest.fixture
def office(staff):
    build.cluster()
    return Browser(staff, before_request=lambda: None)
