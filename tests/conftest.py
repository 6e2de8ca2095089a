"""The cast, and the places where the portal is played: the test client, a real server, a real browser.

The cast are the nine roles of the product: nobody (``client``), a pending firm, firms A and B, council member,
supervisor, facilitator, staff and administrator. Each is a person in the group that ``apply_roles()`` makes.
"""

import gc
import ipaddress
import itertools
import os
import socket
from contextlib import ExitStack, contextmanager
from functools import cache

import pytest
from django.conf import settings
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.management import call_command
from django.db import connection, models, transaction
from django.test import TransactionTestCase
from django.utils import translation
from hypothesis import settings as hypothesis_settings

from accounts.domain import roles
from persian import holidays
from tests.settings import SCRATCH
from tests.support import build, first_rows, fixtures, prepared_databases, serials, widths
from tests.support.live import LivePortal
from tests.support.scheduling import SampleTogether

# The guard of the branch needs no luck: the same generated cases every time. HYPOTHESIS_PROFILE=default searches anew.
hypothesis_settings.register_profile("steady", derandomize=True, deadline=None)
hypothesis_settings.load_profile(os.environ.get("HYPOTHESIS_PROFILE", "steady"))

ROLE_OF = {
    "pending_firm": roles.FIRM_REPRESENTATIVE,
    "firm_a": roles.FIRM_REPRESENTATIVE,
    "firm_b": roles.FIRM_REPRESENTATIVE,
    "council_member": roles.COUNCIL_MEMBER,
    "supervisor": roles.SUPERVISOR,
    "facilitator": roles.FACILITATOR,
    "staff": roles.STAFF,
    "administrator": roles.ADMINISTRATOR,
}
NO_DESK = {"pending_firm", "firm_a", "firm_b"}
SLOW_MARKERS = ("browser", "long", "simulation")
_numbers = itertools.count()
_shared_people = {}  # of the file whose tests run, by role


def pytest_addoption(parser):
    parser.addoption("--write-access", action="store_true", help="write tests/access_table.txt as it is met")


def pytest_configure(config):
    gc.set_threshold(50_000)  # with Python's default, collecting takes 6% of a run
    config.pluginmanager.register(serials)
    config.pluginmanager.register(fixtures)


def pytest_collection_modifyitems(config, items):
    """Deselect the tests of the other database engine, and order the rest by file.

    Slow files come first, so that the workers finish together. A file's tests stay together for its module fixtures.
    """
    other_engine = "sqlite" if connection.vendor == "postgresql" else "postgresql"
    config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker(other_engine)])
    selected = [item for item in items if not item.get_closest_marker(other_engine)]
    slow_files = {item.path for item in selected if any(map(item.get_closest_marker, SLOW_MARKERS))}
    items[:] = sorted(selected, key=lambda item: (item.path not in slow_files, item.path))


def pytest_xdist_make_scheduler(config, log):
    return SampleTogether(config, log)


def pytest_collection_finish():
    """Modules and collected tests live to the end, so the garbage collector need not scan them again and again."""
    gc.collect()
    gc.freeze()


@pytest.fixture(autouse=True)
def media():
    """Uploads of one test never meet those of another. The folder is there once something is stored: most tests need
    none, and to make thousands and take them away again takes long.
    """
    before, settings.MEDIA_ROOT = settings.MEDIA_ROOT, SCRATCH / f"media-{next(_numbers)}"
    yield settings.MEDIA_ROOT
    settings.MEDIA_ROOT = before


@pytest.fixture(autouse=True)
def no_holidays(monkeypatch):
    """Days counted from today fall on a holiday now and then, and pages warn of it; its own tests ask for them."""
    monkeypatch.setattr(holidays, "holidays_of", lambda year, language: {})


@pytest.fixture(autouse=True)
def language():
    """Each test begins in Persian, whatever page the one before it opened last."""
    with translation.override(settings.LANGUAGE_CODE):
        yield


@pytest.fixture(autouse=True)
def own_limits():
    """Worker and watcher limit the waits of their whole process. Here that ends with the test that called them."""
    options = settings.DATABASES["default"]["OPTIONS"]
    before = dict(options)
    yield
    options.clear()
    options.update(before)


@pytest.fixture(scope="session", autouse=True)
def no_network():
    """A test that calls another machine fails: the suite says nothing about the weather out there."""
    connect = socket.socket.connect

    def connect_at_home(self, address):
        if self.family != socket.AF_UNIX and not ipaddress.ip_address(address[0]).is_loopback:
            raise AssertionError(f"A test called {address[0]}.")
        return connect(self, address)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(socket.socket, "connect", connect_at_home)
        yield


@pytest.fixture(scope="session", autouse=True)
def strict_widths():
    """A text that is too long for its column fails on SQLite too."""
    with pytest.MonkeyPatch.context() as patch:
        if connection.vendor == "sqlite":
            patch.setattr(models.CharField, "get_db_prep_save", widths.strict(models.CharField.get_db_prep_save))
        yield


@pytest.fixture(scope="session")
def django_db_setup(django_test_environment, django_db_blocker):
    """The database of this process, from the schema snapshot. The groups are made once for all tests,
    and what a test committed is undone (see ``tests/support/first_rows.py``).
    """
    database = ExitStack()
    with django_db_blocker.unblock():
        database.enter_context(prepared_databases.empty_database(""))
        call_command("prepare_database", verbosity=0)
        roles.apply_roles()
        first_rows.keep()
        assert connection.features.supports_json_field  # asked once a process, so not in a test that counts questions
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(TransactionTestCase, "_fixture_teardown", lambda case: first_rows.put_back())
        yield
    first_rows.forget()
    with django_db_blocker.unblock():
        database.close()


@contextmanager
def taken_back():
    """Whatever is written inside is gone afterwards."""
    with translation.override(settings.LANGUAGE_CODE), transaction.atomic():
        yield
        transaction.set_rollback(True)


@pytest.fixture(scope="module")
def shared(django_db_setup, django_db_blocker):
    """For a fixture of scope "module" that builds rows: all tests of the file find them, and what a test changes is
    taken back before the next one. Not for files with tests that commit.
    """
    with django_db_blocker.unblock(), taken_back():
        yield


@pytest.fixture
def case(db, subtests):
    """``with case(box="name", text="²"):`` is one case of many in a test. What it writes is taken back, the others are
    tried however it ends, and a failure names it.
    """

    @contextmanager
    def tried(**named):
        with subtests.test(**named), taken_back():
            yield

    return tried


@pytest.fixture
def groups(db):
    """The groups with their permissions, by name."""
    return {group.name: group for group in Group.objects.all()}


@cache
def group_key(name):
    """The groups are made once for all tests."""
    return Group.objects.get(name=name).pk


def make_person(role, **fields):
    if role in _shared_people:
        return get_user_model().objects.get(pk=_shared_people[role])
    person = build.user(is_staff=role not in NO_DESK, email=f"{role}@cast.example", **fields)
    person.groups.through.objects.create(user=person, group_id=group_key(ROLE_OF[role]))
    return person


@pytest.fixture
def person_in(db):
    """``person_in("facilitator")``: a new person of that role of the cast."""
    return make_person


@pytest.fixture
def pending_firm(person_in):
    return person_in("pending_firm")


@pytest.fixture
def firm_a(person_in):
    return person_in("firm_a")


@pytest.fixture
def firm_b(person_in):
    return person_in("firm_b")


@pytest.fixture
def council_member(person_in):
    return person_in("council_member")


@pytest.fixture
def supervisor(person_in):
    return person_in("supervisor")


@pytest.fixture
def facilitator(person_in):
    return person_in("facilitator")


@pytest.fixture
def staff(person_in):
    return person_in("staff")


@pytest.fixture
def administrator(person_in):
    return person_in("administrator")


@pytest.fixture
def cast(pending_firm, firm_a, firm_b, council_member, supervisor, facilitator, staff, administrator):
    """Everybody by name; ``anonymous`` is None."""
    return {
        "anonymous": None,
        "pending_firm": pending_firm,
        "firm_a": firm_a,
        "firm_b": firm_b,
        "council_member": council_member,
        "supervisor": supervisor,
        "facilitator": facilitator,
        "staff": staff,
        "administrator": administrator,
    }


@pytest.fixture(scope="module")
def shared_cast(shared):
    """The same for all tests of a file; ``staff`` and the others are then these, read anew for each test."""
    people = {role: make_person(role) for role in ROLE_OF}
    _shared_people.update({role: person.pk for role, person in people.items()})
    yield {"anonymous": None} | people
    _shared_people.clear()


@pytest.fixture(scope="session")
def server(django_db_setup, tmp_path_factory):
    """One gunicorn for all tests of a process: starting it takes longer than most races."""
    running = LivePortal(tmp_path_factory.mktemp("portal"))
    yield running
    running.stop()


@pytest.fixture
def portal(transactional_db, groups, server):
    """The portal behind a real gunicorn with four processes, on this test's database: what is built is seen there.

    ``portal.url("/path")`` is an address, ``portal.session(user)`` an HTTP client that is signed in.
    """
    settings.MEDIA_ROOT = server.media
    return server.start()
