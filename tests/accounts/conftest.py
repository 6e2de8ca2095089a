"""Fixtures that several test files of this app use."""

import pytest

from tests.support import build


@pytest.fixture
def person():
    return build.user(email="person@example.org", mobile="09120000001")
