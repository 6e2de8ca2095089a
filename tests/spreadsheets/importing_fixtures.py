"""The fixture of the tests that go through all importers."""

import pytest
import time_machine

from tests.spreadsheets.importers import NOW, build_cluster
from tests.support import build


@pytest.fixture
def desk(client, staff, facilitator):
    """Somebody who may use every importer, signed in."""
    with time_machine.travel(NOW, tick=False):
        build_cluster()
        user = build.user(is_staff=True)
        user.groups.set([*staff.groups.all(), *facilitator.groups.all()])
        client.force_login(user)
        yield client
