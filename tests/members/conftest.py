"""Fixtures that several test files of this app use."""

import pytest

from tests.members import build_review, registering


@pytest.fixture
def registration_choices():
    registering.prepare()


@pytest.fixture
def second_clerk(groups):
    """Without a colleague, staff may act on their own firm."""
    return build_review.clerk()
