"""Fixtures that several test files of this app use."""

import copy

import pytest

from tests.search.build_search import world


@pytest.fixture(scope="module")
def built(shared):
    return world()


@pytest.fixture
def rows(built):
    return copy.deepcopy(built)
