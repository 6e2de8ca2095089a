"""The worker's heartbeat, read by the dashboard, the health checks and the supervisor."""

import threading
import time

from django.utils import timezone

from post.models import SignOfLife

WORKER = "worker"
STUCK_AFTER = 20 * 60  # seconds between two steps; the longest statement ends earlier
_moved: dict[int, float] = {}


def move() -> None:
    """This thread has done another step of its work."""
    _moved[threading.get_ident()] = time.monotonic()


def is_moving() -> bool:
    """Whether no thread that ever moved stands still."""
    return all(time.monotonic() - moved < STUCK_AFTER for moved in list(_moved.values()))  # others add theirs


def show_life() -> None:
    """Write down that the work goes on."""
    SignOfLife.objects.update_or_create(name=WORKER, defaults={"at": timezone.now()})


def last_sign() -> SignOfLife | None:
    """When the worker, or a clock in its place, was last at work."""
    return SignOfLife.objects.filter(name=WORKER).first()
