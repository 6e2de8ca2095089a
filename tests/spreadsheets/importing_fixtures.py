"""The fixture of the tests that go through all importers."""

import pytest
import time_machine

from accounts.models import User
from tests.spreadsheets.importers import NOW


@pytest.fixture
def desk(db, client, importing_user):
    """Somebody who may use every importer, signed in."""
    with time_machine.travel(NOW, tick=False):
        client.force_login(User.objects.get(pk=importing_user.pk))
        yield client
