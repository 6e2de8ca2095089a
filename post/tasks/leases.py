"""Work that somebody ordered and a worker does: taken under a lease, told step by step, found again on its page.

For models of ``OrderedWork``. Who lives renews what it holds every few seconds, however long a step
takes; who died does not, and the next worker takes the job up within a minute. Who lost a lease writes nothing more.
"""

import datetime as dt
import logging
import threading
from collections import deque
from contextlib import contextmanager
from typing import Any

from django.core.exceptions import ValidationError
from django.db import DatabaseError, IntegrityError, connections, transaction
from django.db.models import F, Q
from django.utils import timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from post.models import SetAside
from post.tasks import heartbeat
from post.tasks.failed_jobs import name_of

logger = logging.getLogger(__name__)
LEASE = dt.timedelta(seconds=45)
WAITING, RUNNING, DONE, FAILED = "waiting", "running", "done", "failed"
OPEN = (WAITING, RUNNING)
CLAIMS = 20  # of its own last claims a worker knows so many; two threads write them
LOOK_AGAIN = 2  # seconds after which the page of a job that runs opens anew
BEAT = 10  # seconds between two renewals
JOB, DIED = gettext_noop("ordered work"), gettext_noop("The worker ended while it did this.")
MOST_DEATHS = 3  # of workers that had the same job
REMEMBERED = dt.timedelta(days=1)


class LeaseLost(Exception):  # noqa: N818  (an event, not a fault)
    """Another worker has the job now."""


def ordered(jobs, *, by, **values):
    """The one of these ``jobs`` that runs already, else a new one in the language of the moment; and whether it is new.

    Who orders locks what it is about first, or a rule of the table lets one run at a time.
    """
    running = jobs.filter(state__in=jobs.model.OPEN)
    if job := running.first():
        return job, False
    try:
        with transaction.atomic():
            return jobs.create(by=by, language=translation.get_language(), **values), True
    except IntegrityError:  # the other click of a double one, at the same moment
        return running.get(), False


def problem():
    """What a person reads of work that stopped without a refusal."""
    return _("The portal stopped because of an internal error. Check the free disk space, then click the button again.")


def free():
    """Which jobs nobody holds, as a condition."""
    return Q(claimed_at__isnull=True) | Q(claimed_at__lt=timezone.now() - LEASE)


def take(job, **values):
    """Claim a free job: of several workers only one gets it. ``values`` are written with the claim."""
    values["claimed_at"] = timezone.now()
    if not type(job).objects.filter(free(), pk=job.pk, state=job.state).update(**values):
        return False
    for name, value in values.items():
        setattr(job, name, value)
    claims_of(job).append(job.claimed_at)
    return True


@contextmanager
def kept(job):
    """Hold a job that was taken while it is worked on; a worker that is told to end gives it back at once."""
    over = threading.Event()
    threading.Thread(target=renew_until, args=(over, job), daemon=True).start()
    try:
        yield
    except KeyboardInterrupt:
        write(job, claimed_at=None)
        raise
    finally:
        over.set()


def run_oldest(jobs, work, *, problem=problem, fail=None, **reset):
    """Run the oldest job that waits, if no other worker has it. Gives how many were run: the worker asks again.

    ``work(job)`` does all of it, in the language in which it was ordered, and ends with ``end()``. What it raises never
    stops the next one: the person reads why it was refused, else ``problem()``. ``reset`` are its counters; ``fail(job,
    reasons)`` is for jobs with states of their own. One whose worker died comes after the others, three times at most.
    """
    fail = fail or end_failed
    waiting = jobs.filter(free(), state__in=jobs.model.OPEN)
    job = waiting.order_by(F("claimed_at").asc(nulls_first=True), "at").first()
    if job is None:
        return 0
    is_left_over = job.claimed_at is not None
    if not take(job, **reset, state=RUNNING if job.state == WAITING else job.state):
        return 0
    with translation.override(job.language), kept(job):
        try:
            if is_left_over and note_death(job) >= MOST_DEATHS:
                logger.error("%s %s is given up: its workers died", job._meta.label_lower, job.pk)
                fail(job, [problem()])
            else:
                work(job)
        except LeaseLost:
            logger.warning("another worker took %s %s", job._meta.label_lower, job.pk)
        except ValidationError as refusal:
            fail(job, refusal.messages)
        except Exception:
            logger.exception("%s %s failed", job._meta.label_lower, job.pk)
            fail(job, [problem()])
    return 1


def page_of(response, job):
    """The page that shows the job looks again by itself while it runs, also without script."""
    if job and job.is_running:
        response.headers["Refresh"] = str(LOOK_AGAIN)
    return response


def note_death(job):
    """Gives how many workers died while they had it. Staff see it among what was set aside."""
    aside, _is_new = SetAside.objects.get_or_create(job=JOB, row=name_of(job))
    aside.tries, aside.problem, aside.next_try_at = aside.tries + 1, DIED, timezone.now() + REMEMBERED
    aside.save()
    return aside.tries


def end_failed(job, reasons):
    end(job, FAILED, problem="\n".join(map(str, reasons)))


def tell(job, **values):
    """Write down how far it is, so that its page can be left and found again; renews the lease. Raises LeaseLost."""
    heartbeat.move()
    now = timezone.now()
    claims_of(job).append(now)
    if not write(job, claimed_at=now, **values):
        raise LeaseLost
    job.claimed_at = now


def end(job, state, **values):
    """Let go of it, done or failed. Nothing happens to a job that another worker has."""
    write(job, **{"state": state, "claimed_at": None, "ended_at": timezone.now()} | values)


def write(job, **values):
    """Write into the job's row as long as this worker has it; gives the number of rows.

    ``renew()`` may have written between reading the claims and using them: so once more before it counts as lost.
    """
    return held(job).update(**values) or held(job).update(**values)


def held(job):
    """The job's row as long as this worker has the lease."""
    return type(job).objects.filter(pk=job.pk, state=job.state, claimed_at__in=list(claims_of(job)))


def claims_of(job):
    """When this process claimed it last, each as it may stand in the row, also after a transaction was rolled back."""
    if not hasattr(job, "claims"):
        job.claims = deque([job.claimed_at], maxlen=CLAIMS)
    return job.claims


def renew_until(over: threading.Event, job: Any) -> None:
    """What a thread beside the work does."""
    while not over.wait(BEAT):
        renew(job)
        connections.close_all()  # those of this thread


def renew(job: Any) -> None:
    """Say that this worker still has it. While the job's own transaction holds its row nobody can take it anyway."""
    now = timezone.now()
    claims_of(job).append(now)  # before it is written: the thread that works must know it as its own
    try:
        held(job).update(claimed_at=now)
    except DatabaseError as error:
        logger.info("%s %s not renewed: %s", job._meta.label_lower, job.pk, type(error).__name__)
