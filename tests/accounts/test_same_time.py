"""How long an answer takes does not tell who has an account: it takes as much work as for nobody's address."""

import re
import sys
from contextlib import contextmanager

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from members.models import RegistrationDraft
from persian.digits import localised
from tests.support import build

pytestmark = pytest.mark.django_db
WARM_UP, TRIES, WITHIN = 2, 2, 0.15  # what is loaded once, and after it how much more one side may take
FORMS = {"known": "anna.{:03}@example.org", "unknown": "otto.{:03}@example.org"}
DOORS = {"account_request_login_code": "login", "account_reset_password": "email", "members:register_start": "contact"}


def two_addresses(number):
    """For every try two of its own, so that no limit on one address is met.

    The known one has an account, and a registration that was begun and not sent.
    """
    made = {side: form.format(number) for side, form in FORMS.items()}
    build.user(email=made["known"])
    RegistrationDraft.objects.create(contact=made["known"], payload={"who": {"name": "نیمه"}})
    return made


class Door:
    """One form, asked again and again by strangers from networks of their own."""

    def __init__(self, name):
        self.address, self.field, self.asked = reverse(name), DOORS[name], 0

    def ask(self, address):
        """What a stranger sees, and what it cost: how many functions were called, which no busy machine changes."""
        self.asked += 1
        visitor = Client(REMOTE_ADDR=f"10.1.{self.asked // 200}.{self.asked % 200}")
        with CaptureQueriesContext(connection) as queries:
            with counted() as of_form:
                first = visitor.post(self.address, {self.field: address})
            with counted() as of_page:
                page = visitor.get(first.headers["Location"])
        text = shown(page, address, token=first.headers["Location"].strip("/").split("/")[-2])
        return (first.status_code, page.status_code, text), (len(of_form), len(of_page)), len(queries)


def shown(page, address, token):
    """The page without what is another for everybody: the address, the signed link of a draft, the form's token."""
    text = re.sub(r'name="csrfmiddlewaretoken" value="\w+"', "", page.content.decode())
    return text.replace(token, "…").replace(localised(address), "…").replace(address, "…")


@contextmanager
def counted():
    """A list with an entry for each function that is called inside."""
    calls = []
    sys.setprofile(lambda _frame, event, _argument: event in ("call", "c_call") and calls.append(None))
    try:
        yield calls
    finally:
        sys.setprofile(None)


@pytest.mark.parametrize("name", DOORS)
def test_a_known_and_an_unknown_address_get_the_same_answer_for_the_same_work(name):
    door = Door(name)
    seen, calls, queries = set(), {side: set() for side in FORMS}, set()
    for number in range(WARM_UP + TRIES):
        for side, address in two_addresses(number).items():
            answer, cost, count = door.ask(address)
            if number >= WARM_UP:
                seen.add(answer)
                calls[side].add(cost)
                queries.add(count)

    assert len(seen) == 1
    assert max(gaps(calls)) <= WITHIN, calls
    assert max(queries) - min(queries) <= 1, queries


def gaps(calls):
    """How much more the side takes that takes more, as a share: for the form, and for the page after it."""
    for part in range(2):
        most = [max(cost[part] for cost in costs) for costs in calls.values()]
        yield max(most) / min(most) - 1
