"""Two web machines and a standby of the database, as docs/operations/two-machines.md sets them up, by ports.

One long story, because it takes two servers: the standby is away for a while, people write through both machines, the
database's first server is killed, everybody reads on, the standby takes its place, and nobody restarts anything.
"""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from itertools import count
from urllib.parse import quote

import psycopg
import pytest
from django.conf import settings
from django.db import connection
from django.test import Client
from django.urls import reverse

from tests.conftest import make_person
from tests.support.debian_postgres import DebianPostgres
from tests.support.live import LivePortal

pytestmark = pytest.mark.release
WITHIN, A_MOMENT = 60, 0.5  # seconds: on a busy machine; between two tries
PAUSED = "تا چند دقیقه امکان ذخیره تغییرات در سامانه وجود ندارد"


@pytest.fixture
def servers(django_db_setup, django_db_blocker):
    """Two that begin as copies of the tests' own. Each write of the first waits for the second, and both know who is
    signed in.
    """
    values = connection.settings_dict
    socket = values["HOST"] or values["OPTIONS"]["host"]
    with ExitStack() as stack:
        first = DebianPostgres().copy(f"host={socket} user={values['USER']} dbname=postgres")
        stack.callback(first.__exit__)
        first.set(port=first.port, listen_addresses="127.0.0.1", unix_socket_directories="", synchronous_commit="on")
        first.start()
        with django_db_blocker.unblock(), connected_to(first):
            session = session_of_administrator()
        second = DebianPostgres().copy(f"host=127.0.0.1 port={first.port} user=postgres", "--write-recovery-conf")
        stack.callback(second.__exit__)
        second.set(port=second.port)
        second.start()
        with psycopg.connect(address_of(first), autocommit=True) as line:
            line.execute("ALTER SYSTEM SET synchronous_standby_names = '*'")
            line.execute("SELECT pg_reload_conf()")
        yield first, second, session


@contextmanager
def connected_to(server):
    """What is written inside is gone with the server: nothing has to be taken back."""
    before = connection.settings_dict
    connection.close()
    connection.settings_dict = before | {"HOST": "127.0.0.1", "PORT": server.port, "OPTIONS": {}}
    try:
        yield
    finally:
        connection.close()
        connection.settings_dict = before


def session_of_administrator():
    client = Client()
    client.force_login(make_person("administrator", is_superuser=True))  # may add sections
    return client.cookies[settings.SESSION_COOKIE_NAME].value


def address_of(*servers):
    places = ",".join(f"127.0.0.1:{server.port}" for server in servers)
    return f"postgresql://postgres@{places}/{quote(connection.settings_dict['NAME'])}"


@pytest.fixture
def machines(servers, tmp_path):
    """Two of the portal, each with a folder of its own."""
    with ExitStack() as stack:
        made = []
        for name in ("one", "two"):
            (tmp_path / name).mkdir()
            portal = LivePortal(tmp_path / name, processes=1, DATABASE_URL=address_of(*servers[:2]), DATABASE_POOL="1")
            stack.callback(portal.stop)
            made.append(portal.start())
        yield made


def signed_in(machine, session):
    person = machine.session()
    person.cookies[settings.SESSION_COOKIE_NAME] = session
    return person


def soon(machine, *, is_paused):
    """Return once the first page opens and says so."""
    end = time.monotonic() + WITHIN
    while (answer := machine.session().get("/")).status != 200 or (PAUSED in answer.text) != is_paused:
        assert time.monotonic() < end, answer.text
        time.sleep(A_MOMENT)  # nothing tells when a server was missed or has taken over


def assert_typed_words_come_back(machine, session):
    """Everybody reads on, and is told."""
    soon(machine, is_paused=True)
    person = signed_in(machine, session)
    assert PAUSED in person.get(reverse("admin:index")).text
    number, refused = Writer(person, count(9000)).write()
    assert (refused.status, refused.headers["Retry-After"]) == (503, "5")
    assert f'name="name" value="Section {number}"' in refused.text


class Writer:
    """Somebody who saves one section after the other, whatever happens. ``saved`` has those that the portal took."""

    def __init__(self, person, numbers):
        self.person, self.numbers, self.saved, self.over = person, numbers, [], threading.Event()

    def write(self):
        number = next(self.numbers)
        answer = self.person.post(
            reverse("admin:council_section_add"), {"order": number, "name": f"Section {number}", "_save": "1"}
        )
        if answer.headers["Location"] == reverse("admin:council_section_changelist"):
            self.saved.append(number)
        return number, answer

    def write_on(self):
        while not self.over.wait(A_MOMENT):
            self.write()

    def save_more(self):
        """Return once the portal took two more."""
        before, end = len(self.saved), time.monotonic() + WITHIN
        while len(self.saved) < before + 2:
            assert time.monotonic() < end
            time.sleep(A_MOMENT)  # as above


@pytest.mark.long
@pytest.mark.postgresql
@pytest.mark.system_postgresql
def test_when_a_database_dies_everybody_reads_on_and_nothing_that_was_saved_is_lost(servers, machines):
    first, second, session = servers
    writers = [
        Writer(signed_in(machine, session), count(start)) for start, machine in zip((1000, 5000), machines, strict=True)
    ]
    second.stop()
    for machine in machines:
        assert_typed_words_come_back(machine, session)
    second.start()
    for machine in machines:
        soon(machine, is_paused=False)

    with ThreadPoolExecutor() as crowd:
        try:
            busy = [crowd.submit(writer.write_on) for writer in writers]
            for writer in writers:
                writer.save_more()
            first.kill()
            for machine in machines:
                assert_typed_words_come_back(machine, session)
            second.run("pg_ctl", "promote", "--wait")
            for writer in writers:
                writer.save_more()
        finally:
            for writer in writers:
                writer.over.set()
        assert [task.result() for task in busy] == [None, None]

    for machine in machines:
        soon(machine, is_paused=False)
    with psycopg.connect(address_of(second)) as line:
        there = {number for (number,) in line.execute('SELECT "order" FROM council_section')}
    assert {number for writer in writers for number in writer.saved} - there == set()
