"""Who holds ordered work: renewed while the worker lives, taken up within a minute when it died."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from handover.models import Export
from post.models import SetAside
from post.tasks import leases
from tests.support import build

pytestmark = pytest.mark.django_db
NOON = dt.datetime(2026, 9, 21, 12, 0, tzinfo=dt.UTC)
MINUTE = dt.timedelta(minutes=1)


@pytest.fixture
def clock():
    with time_machine.travel(NOON, tick=False) as traveller:
        yield traveller


@pytest.fixture
def job():
    return Export.objects.create(by=build.user(), language="fa")


def run(work):
    return leases.run_oldest(Export.objects, work, problem=lambda: "?")


def test_what_a_dead_worker_held_is_taken_up_within_a_minute(clock, job):
    Export.objects.update(state="running", claimed_at=timezone.now())
    done = []

    assert run(done.append) == 0
    clock.shift(MINUTE)
    assert run(done.append) == 1
    assert done == [job]


def test_a_step_may_take_long_while_the_worker_lives(clock, job):
    """A thread beside it renews what is held; the word at the end is still taken."""

    def long_step(job):
        held.append(job)
        for _minute in range(5):
            clock.shift(MINUTE / 2)
            leases.renew(job)
            assert run(pytest.fail) == 0  # another worker looks
        leases.tell(job, done=1)
        leases.end(job, "done")

    held = []
    assert run(long_step) == 1
    assert Export.objects.values_list("state", "done").get() == ("done", 1)
    leases.renew(held[0])
    assert Export.objects.get().claimed_at is None


def test_a_worker_that_is_told_to_end_gives_the_work_back_at_once(job):
    def interrupted(job):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        run(interrupted)
    done = []

    assert run(done.append) == 1
    assert done == [job]


def test_who_failed_in_the_middle_of_a_transaction_still_says_so(job):
    """The claim that was renewed inside goes back with everything else."""

    def fails(job):
        with transaction.atomic():
            leases.tell(job, done=1)
            raise ValueError("the disk is full")

    run(fails)

    assert Export.objects.values_list("state", "problem").get() == ("failed", "?")


def dies(job):
    """As a worker that was killed: nobody gives the job back."""
    raise SystemExit


def test_a_job_that_kills_its_worker_lets_the_others_go_first_and_is_given_up_after_three(clock, job):
    other = Export.objects.create(by=job.by, language="fa", at=NOON + MINUTE)
    done = []
    with pytest.raises(SystemExit):
        run(dies)
    clock.shift(2 * MINUTE)

    assert run(lambda job: (done.append(job), leases.end(job, "done"))) == 1
    assert done == [other]
    for _death in range(2):
        with pytest.raises(SystemExit):
            run(dies)
        clock.shift(2 * MINUTE)
    assert (SetAside.objects.get().tries, SetAside.objects.get().row) == (2, f"handover.export/{job.pk}")

    assert (run(done.append), run(done.append)) == (1, 0)
    assert done == [other]
    assert Export.objects.values_list("state", "problem").get(pk=job.pk) == ("failed", "?")


def test_a_refusal_is_told_in_its_own_words(job):
    def refuses(job):
        raise ValidationError(["no such list", "for you"])

    run(refuses)

    assert Export.objects.values_list("state", "problem").get() == ("failed", "no such list\nfor you")
