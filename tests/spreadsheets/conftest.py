"""The rows that the tests of all importers start from."""

import pytest
import time_machine
from django.contrib.auth.models import Group

from accounts.domain import roles
from tests.spreadsheets.importers import NOW, build_cluster
from tests.support import build


@pytest.fixture(scope="module")
def importing_user(shared):
    """Somebody who may use every importer, in a cluster that is built once for all tests of a file."""
    with time_machine.travel(NOW, tick=False):
        build_cluster()
        user = build.user(is_staff=True)
        user.groups.set(Group.objects.filter(name__in=[roles.STAFF, roles.FACILITATOR]))
    return user
