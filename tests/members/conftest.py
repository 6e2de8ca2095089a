"""Fixtures that several test files of this app use."""

import pytest

from tests.members import registering


@pytest.fixture
def registration_choices():
    registering.prepare()
