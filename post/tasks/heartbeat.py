"""The worker's heartbeat, read by the dashboard, the health checks and the supervisor."""

import threading
import time

from django.utils import timezone

from post.models import SignOfLife

WORKER = "worker"
STUCK_AFTER = 20 * 60  # seconds between two steps; the longest statement ends earlier
_moved: dict[int, float] = {}


def move() -> None:
    """Record that this thread made progress."""
    _moved[threading.get_ident()] = time.monotonic()


def is_moving() -> bool:
    """Whether every known thread made progress recently."""
    return all(time.monotonic() - moved < STUCK_AFTER for moved in list(_moved.values()))  # copied for thread safety


def show_life() -> None:
    SignOfLife.objects.update_or_create(name=WORKER, defaults={"at": timezone.now()})


def last_sign() -> SignOfLife | None:
    """The last heartbeat of the worker, or of the scheduler that replaces it."""
    return SignOfLife.objects.filter(name=WORKER).first()
