"""A database that is older than Django supports. The tests raise the minimum, since they have no older server."""

import pytest
from django.core.management import CommandError, call_command
from django.db import connection

from cluster_portal import recovery
from core import maintenance

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
REFUSAL = r"99 or later is required \(found [\d.]+\)\. Nothing was changed\. Install the previous release"


@pytest.fixture(autouse=True)
def newer_minimum(monkeypatch):
    monkeypatch.setattr(connection.features, "minimum_database_version", (99,))


def test_upgrade_refuses_before_any_step(capsys, settings):
    with pytest.raises(CommandError, match=REFUSAL):
        call_command("upgrade")

    assert capsys.readouterr().out == f"Cluster portal {settings.PORTAL_VERSION}\n"
    assert not maintenance.is_resting()


def test_start_does_not_wait_for_it(monkeypatch):
    monkeypatch.setattr(recovery.connection, "close", lambda: None)  # the test's transaction needs it
    monkeypatch.setattr(recovery.connection, "close_pool", lambda: None, raising=False)

    with pytest.raises(SystemExit, match=REFUSAL):
        recovery.inspect_tables()
