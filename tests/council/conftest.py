"""A meeting, and a council member's seat and institution."""

import pytest

from tests.council.editing import table_meeting
from tests.support import build


@pytest.fixture
def table():
    return table_meeting()


@pytest.fixture
def office():
    return build.institution("tvto", "اداره کل فنی و حرفه‌ای")


@pytest.fixture
def seat(council_member, office):
    return build.seat("ژاله", user=council_member, institution=office)
