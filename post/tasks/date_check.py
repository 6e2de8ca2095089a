"""Scheduled jobs close, publish and delete by the computer's date, so they wait while that date is in doubt."""

import datetime as dt

from django.conf import settings
from django.db import transaction
from django.utils import timezone

from post.models import Message, SignOfLife
from post.tasks.heartbeat import STUCK_AFTER

LAST_RUN = "scheduler"
WAITING = "waiting scheduler"
LONGEST_GAP = dt.timedelta(days=25)  # longer than the Nowruz holidays, shorter than a mistyped month
LONGEST_WAIT = dt.timedelta(hours=24)  # of the worker's running time, so that a server resumes unattended
LONGEST_ROUND = dt.timedelta(seconds=STUCK_AFTER)  # a longer pause between two checks means that it was off
LATEST_RETRY = dt.timedelta(days=2)  # a message that is due later was postponed under a wrong date


def last_run() -> dt.datetime | None:
    """When the scheduled jobs last ran, or the date was last confirmed."""
    return SignOfLife.objects.filter(name=LAST_RUN).values_list("at", flat=True).first()


def is_far_from(moment: dt.datetime | None) -> bool:
    """Whether the clock is implausibly far from that moment, in either direction. The demo trusts any date."""
    return moment is not None and not settings.DEMO and abs(timezone.now() - moment) > LONGEST_GAP


def is_in_doubt() -> bool:
    return is_far_from(last_run())


def must_wait() -> bool:
    """The worker's check before each run. It counts the running time that has passed while the date is in doubt."""
    if not is_in_doubt():
        return False
    with transaction.atomic():
        now = timezone.now()
        wait, _is_new = SignOfLife.objects.select_for_update().get_or_create(name=WAITING, defaults={"at": now})
        if is_far_from(wait.at):  # another unconfirmed date, as after a restore
            wait.running_time = dt.timedelta()
        elif dt.timedelta() <= now - wait.at <= LONGEST_ROUND:
            wait.running_time += now - wait.at
        wait.at = now
        wait.save()
    return wait.running_time < LONGEST_WAIT


def accept_date() -> dt.datetime:
    """End any wait, and return the moment that later dates are compared with."""
    now = timezone.now()
    SignOfLife.objects.update_or_create(name=LAST_RUN, defaults={"at": now})
    has_waited, _rows = SignOfLife.objects.filter(name=WAITING).delete()
    if has_waited:
        postponed = Message.objects.filter(state=Message.State.WAITING, next_try_at__gt=now + LATEST_RETRY)
        postponed.update(next_try_at=now)
    return now
