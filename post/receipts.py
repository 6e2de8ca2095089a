"""Poll SMS delivery reports. An undelivered SMS is marked as failed, like a bounced email."""

import datetime as dt
from typing import Any

from django.conf import settings
from django.core.cache import cache
from django.utils import timezone

from post.channels import sms_gateway, within
from post.models import Message
from post.tasks import heartbeat

EVERY = 5 * 60 - 5  # seconds; the scheduler runs every minute
CALLS = 5  # per poll
KNOWN_FOR = dt.timedelta(hours=47)  # providers forget after two days


def look_now_and_then() -> None:
    """Scheduled job: poll delivery reports, if the gateway has them."""
    gateway = sms_gateway()
    if hasattr(gateway, "reports") and cache.add("post/receipts", 1, EVERY):
        read_reports(gateway)


def read_reports(gateway: Any) -> None:
    """Fetch a limited batch of due reports, oldest first."""
    name = type(gateway).__name__
    at_once = getattr(gateway, "reports_at_once", 1)
    forget_strangers(name)
    due = list(Message.objects.filter(ask_at__lte=timezone.now()).order_by("ask_at", "pk")[: at_once * CALLS])
    for start in range(0, len(due), at_once):
        heartbeat.move()
        rows = {row.provider_id.removeprefix(f"{name} "): row for row in due[start : start + at_once]}
        note_reports(rows, within(settings.SEND_TIMEOUT, gateway.reports, ids=list(rows)))


def forget_strangers(name: str) -> None:
    """Stop polling messages sent through another gateway: their ids mean other messages at this one."""
    asked = Message.objects.filter(ask_at__isnull=False)
    asked.exclude(provider_id__startswith=f"{name} ").update(ask_at=None)


def note_reports(rows: dict[str, Message], found: dict[str, str]) -> None:
    """``found`` maps ids to '' (delivered) or a failure reason. Pending messages are polled with backoff."""
    now = timezone.now()
    arrived = [row.pk for key, row in rows.items() if found.get(key) == ""]
    Message.objects.filter(pk__in=arrived).update(arrived_at=now, ask_at=None)
    for key, why in found.items():
        if why and key in rows:
            lost = Message.objects.filter(pk=rows[key].pk, state=Message.State.SENT)
            lost.update(state=Message.State.FAILED, last_error=f"Returned: {why}"[:500], ask_at=None)
    open_rows = [row for key, row in rows.items() if key not in found]
    for row in open_rows:
        age = now - (row.sent_at or now - KNOWN_FOR)
        row.ask_at = now + age if 2 * age < KNOWN_FOR else None
    Message.objects.bulk_update(open_rows, ["ask_at"])
