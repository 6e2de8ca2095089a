"""“Recent activity” starts on the last earlier day on which the reader was here."""

import datetime as dt

import pytest
import time_machine
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from accounts.models import LastVisit, User
from accounts.registries.personal_data import pseudonymise_user
from core.cache.data_version import data_version
from tests.support import build
from tests.support.account_steps import sign_in
from tests.support.dashboard_lists import RECENT, in_days

pytestmark = pytest.mark.django_db
HELP = "/en/admin/help/"


@pytest.fixture(autouse=True)
def clock():
    """Five minutes before midnight."""
    moment = timezone.localtime().replace(hour=23, minute=55).astimezone(dt.UTC)
    with time_machine.travel(moment, tick=False) as clock:
        yield clock


def start_of(client):
    return client.get(RECENT).context["form"].initial["since"]


def keep_working(client, clock, hours):
    """A page every six hours keeps the session alive."""
    for _page in range(hours // 6):
        clock.shift(dt.timedelta(hours=6))
        client.get(HELP)


def test_first_visit_covers_a_week(facilitator):
    assert start_of(sign_in(facilitator.email).client) == in_days(-7)


def test_return_starts_at_last_visit(facilitator, clock):
    sign_in(facilitator.email)
    clock.shift(dt.timedelta(days=20))

    first = sign_in(facilitator.email).client
    second = sign_in(facilitator.email).client

    assert start_of(first) == in_days(-20)
    assert start_of(second) == in_days(-20)


def test_start_is_at_most_a_year_ago(facilitator, clock):
    sign_in(facilitator.email)
    clock.shift(dt.timedelta(days=500))

    assert start_of(sign_in(facilitator.email).client) == in_days(-366)


def test_weeks_in_one_session_count(facilitator, clock):
    client = sign_in(facilitator.email).client
    keep_working(client, clock, hours=15 * 24)
    during = start_of(client)
    yesterday = in_days(-1)

    clock.shift(dt.timedelta(days=4))

    assert during == yesterday
    assert start_of(sign_in(facilitator.email).client) == in_days(-4)


def test_first_page_after_midnight_counts(facilitator, clock):
    client = sign_in(facilitator.email).client
    clock.shift(dt.timedelta(minutes=6))

    assert start_of(client) == in_days(-1)
    assert LastVisit.objects.get().day == in_days(0)


def test_older_account_starts_at_sign_in(facilitator):
    User.objects.filter(pk=facilitator.pk).update(last_login=timezone.now() - dt.timedelta(days=40))

    assert start_of(sign_in(facilitator.email).client) == in_days(-40)


def test_only_days_first_page_writes(facilitator, clock):
    client = sign_in(facilitator.email).client
    clock.shift(dt.timedelta(minutes=6))
    client.get(HELP)

    with CaptureQueriesContext(connection) as queries:
        client.get(HELP)
        keep_working(client, clock, hours=18)

    assert [query["sql"] for query in queries if "accounts_lastvisit" in query["sql"]] == []


def test_visit_empties_no_cache(facilitator, clock, settings):
    settings.CACHE_PAGES = True
    client = sign_in(facilitator.email).client
    version = data_version()

    keep_working(client, clock, hours=6)

    assert LastVisit.objects.get().day == in_days(0)
    assert data_version() == version


def test_outsiders_visits_are_not_stored(firm_a):
    sign_in(firm_a.email)

    assert not LastVisit.objects.exists()


def test_erasure_forgets_visits(facilitator):
    sign_in(facilitator.email)
    stored = LastVisit.objects.count()

    pseudonymise_user(user=facilitator, by=build.user())

    assert stored == 1
    assert not LastVisit.objects.exists()
