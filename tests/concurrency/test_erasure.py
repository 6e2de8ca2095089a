"""An erasure beside an enrolment, which locks its course first and then needs the firm."""

import time

import pytest
from django.db import connection, transaction

from accounts.registries.personal_data import pseudonymise_user
from members.services.states import lock_firm
from tests.concurrency.gate import PATIENCE, Gate
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import Course

pytestmark = [pytest.mark.race, pytest.mark.postgresql, pytest.mark.django_db(transaction=True)]


def wait_until_blocking():
    deadline = time.monotonic() + PATIENCE
    with connection.cursor() as cursor:
        while not cursor.execute(
            "SELECT 1 FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))"
        ).fetchone():
            assert time.monotonic() < deadline, "The erasure does not wait for the course."
            time.sleep(0.05)  # PostgreSQL has no event for a request that begins to wait


def test_erasure_locks_courses_before_firms():
    build.cluster()
    user = build.user("Reza")
    firm = build_firms.firm(contact_person="Reza", contact_email=user.email)
    build_firms.representative(firm, user)
    course = build_trainings.course()
    build_trainings.enrolment(course, build_trainings.learner("Reza", email=user.email))

    with Gate() as gate, transaction.atomic():
        Course.objects.select_for_update().get(pk=course.pk)
        erasure = gate.begin(lambda: pseudonymise_user(user=user, by=None))
        wait_until_blocking()
        lock_firm(firm)

    assert erasure.result().is_pseudonym
