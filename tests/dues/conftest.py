import datetime as dt
from itertools import count

import pytest
import time_machine
from django.contrib.auth.models import Group
from django.test import Client
from django.utils import translation

from accounts.domain import roles
from dues.importing import payments_importer
from persian.jalali import to_gregorian
from tests.dues import build_dues
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.steps import Steps
from tests.support import build


@pytest.fixture
def go_to():
    """``go_to(month, day)`` moves the clock within 1404. It starts on 20 Farvardin."""

    def noon(month, day, year=1404):
        return dt.datetime.combine(to_gregorian(year, month, day), dt.time(8, 30), dt.UTC)

    with time_machine.travel(noon(1, 20)) as clock:
        yield lambda *day, **year: clock.move_to(noon(*day, **year))


@pytest.fixture
def firm(db, go_to):
    """A small member with one representative, in a cluster that uses dues."""
    build_dues.switch_on()
    made = build_firms.firm("کارون", active_since=dt.date(2023, 1, 1))
    made.person = build_firms.representative(made, build.user(email="karun@example.org")).user
    return made


@pytest.fixture
def charge(firm):
    """2,000,000 rials for 1404."""
    build_dues.fees(1404)
    return build_dues.charge_of(firm)


def signed_in(user):
    client = Client()
    client.force_login(user)
    client.user = user
    return client


@pytest.fixture
def treasurer(firm):
    user = build.user("خزانه‌دار", is_staff=True)
    user.groups.add(Group.objects.get(name=roles.TREASURER))
    return signed_in(user)


@pytest.fixture
def member(firm):
    return signed_in(firm.person)


@pytest.fixture
def upload(treasurer, firm, english):
    """Takes the lines of a text file, and answers the question about its directions, if there is one."""
    build_dues.fees(1403, small=300_000)
    build_dues.fees(1404, small=400_000)

    def send(*lines, direction="first", with_pages=True):
        translation.activate("en")  # each case starts in the default language
        content = "\n".join(["مبالغ به هزار ریال", *lines]).encode()
        if with_pages:
            wizard = Wizard(treasurer, "dues", content, "a.csv")
        else:
            wizard = Steps(treasurer.user, payments_importer(treasurer.user), content, "a.csv")
        is_asked = any("file_direction" in name for name in wizard.questions)
        return wizard.choose(direction) if is_asked and direction else wizard

    return send


@pytest.fixture
def upload_case(upload):
    """For a rule's many cases: a test's first file goes through the pages, and the others only through their steps."""
    sent = count()
    return lambda *lines: upload(*lines, with_pages=next(sent) == 0)
