"""Requests that share a rate limit's counter wait for each other, and the limit holds exactly."""

import threading
from concurrent.futures import ThreadPoolExecutor, wait
from functools import partial

import pytest
from allauth.core import ratelimit
from allauth.core.internal import atomickit
from django.db import connection
from django.urls import reverse

from accounts.domain import allauth_internals
from accounts.views.guards.throttle import Throttle
from tests.concurrency.parallel import at_once, post_at_once
from tests.support import build

pytestmark = [pytest.mark.race, pytest.mark.django_db(transaction=True)]


def in_own_connection(job):
    try:
        return job()
    finally:
        connection.close()


@pytest.fixture
def impatient(monkeypatch):
    """allauth gives up on a lock at once, as it does after a second on a busy machine."""
    monkeypatch.setattr(atomickit, "CACHE_LOCK_WAIT_TIMEOUT", 0)


@pytest.mark.usefixtures("impatient")
def test_second_attempt_waits_for_the_first(rf, settings, monkeypatch):
    settings.ACCOUNT_RATE_LIMITS = {"signup": "2/m/ip"}
    attempt = partial(in_own_connection, lambda: ratelimit.consume(rf.post("/"), action="signup"))
    is_counting = threading.Event()
    may_go_on = threading.Event()
    apply_rate = allauth_internals.ratelimit.apply_rate

    def count_slowly(*args, **kwargs):
        if not is_counting.is_set():
            is_counting.set()
            may_go_on.wait(30)
        return apply_rate(*args, **kwargs)

    monkeypatch.setattr(allauth_internals.ratelimit, "apply_rate", count_slowly)
    with ThreadPoolExecutor(2) as people:
        first = people.submit(attempt)
        is_counting.wait(30)
        second = people.submit(attempt)
        wait([second], timeout=0.5)
        may_go_on.set()

    assert first.result()
    assert second.result()
    assert not attempt()


@pytest.mark.usefixtures("impatient")
def test_limit_holds_exactly(rf):
    throttle = Throttle("test", {"begin": "7/m/ip"})
    attempt = partial(in_own_connection, lambda: throttle.may(rf.post("/"), "begin"))

    assert at_once([attempt] * 12).count(True) == 7


def test_a_class_asks_for_sign_in_codes(portal):
    build.cluster()
    url = reverse("account_request_login_code")

    answers = post_at_once([(portal.session(), url, {"login": f"p{number}@example.org"}) for number in range(70)])

    assert {answer.status for answer in answers} == {302}
