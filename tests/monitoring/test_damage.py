"""What System status says of the last check for damage."""

import pytest

from core.hosting import RELEASE
from ops.backups import damage
from ops.backups.results import record_result
from ops.monitoring import damage as status
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture
def page(healthy, settings, tmp_path, monkeypatch):
    settings.BACKUP_ROOT = tmp_path
    monkeypatch.setattr(damage, "judge", None)  # no request may run the check
    return lambda: Person(healthy).admin("watch").text


@pytest.mark.sqlite
def test_sound_result_has_its_time(page):
    assert "No damage was found" not in page()

    record_result(damage.RESULT, "")
    assert "No damage was found at 23 December 2026, 15:30." in page()


@pytest.mark.sqlite
def test_damage_is_a_problem(page, healthy):
    record_result(damage.RESULT, "is damaged")

    assert "Damage was found at 23 December 2026, 15:30." in page()
    assert "Responding" not in page()
    assert "System problems" in Person(healthy).admin("index").text


@pytest.mark.sqlite
def test_next_step_fits_the_installation(page, monkeypatch):
    record_result(damage.RESULT, "is damaged")
    assert "restore FILE" in page()

    monkeypatch.setattr(status, "start_command", lambda: "cluster-portal start")
    assert "it then offers a backup" in page()

    monkeypatch.setenv(RELEASE, "new")
    assert "Restart the app" in page()


@pytest.mark.postgresql
def test_result_from_before_the_move_is_ignored(page):
    record_result(damage.RESULT, "is damaged")
    assert "Damage was found" not in page()
