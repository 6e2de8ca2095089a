"""The stored office that extended its programme only to hold the meeting that published its last annual report."""

import pytest
from django.conf import settings

from accounts.models import User
from council.models import Cluster, Decision
from editions.services.verifying import faults
from tests.releases import stored
from tests.support.ending import morning, sign_off
from tests.support.journeys import Person

pytestmark = [pytest.mark.sqlite, pytest.mark.long, pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture(scope="module")
def office(django_db_setup, django_db_blocker, tmp_path_factory):
    with django_db_blocker.unblock(), stored.opened("e7e6b684", "used", tmp_path_factory.mktemp("office")):
        yield


@pytest.fixture(autouse=True)
def media(office):
    """The uploads that came with the database."""
    return settings.MEDIA_ROOT


def public(path):
    return Person().open(f"/en/progress/{path}")


@pytest.mark.parametrize(("is_signed_off", "label"), [(False, "After the programme"), (True, "network’s own years")])
def test_extension_can_be_corrected(time_machine, is_signed_off, label):
    time_machine.move_to(morning(1404, 2, 1))
    clerk = User.objects.get()
    report = public("1403/editions/1/snapshot.json").content
    assert "Year 3 of the 4-year" in public("1403/").text
    if is_signed_off:
        sign_off(clerk)

    Person(clerk).change("council_cluster", Cluster.objects.get(), years="3")

    assert "Year 3 of the 3-year" in public("1403/").text
    assert label in public("1404/").text
    assert Decision.objects.get(number="1404/01-01").is_in_force
    assert public("1403/editions/1/snapshot.json").content == report
    assert list(faults()) == []
