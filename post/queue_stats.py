"""Outbox and background job statistics for the dashboard, metrics and alerts."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.db.models import Count, Min, Q, QuerySet, Value
from django.utils import timezone

from post.models import Message, OrderedWork, SetAside
from post.tasks.leases import FAILED

State = Message.State
TRIES_IN_AN_HOUR = 5  # see the waits of ``post.delivery``
OF_ITS_READER = "SMTPRecipientsRefused"  # the server rejected only this recipient


@dataclass(frozen=True)
class Waiting:
    """``code_since``: when the oldest unsent code was queued, ignoring rejected recipients."""

    messages: int
    due_since: dt.datetime | None
    code_since: dt.datetime | None


def undelivered(rows: QuerySet[Message]) -> QuerySet[Message]:
    """Given up, or tried in vain for more than an hour; then nobody may be taking anything."""
    # Expired codes and messages to erased people have no body and cannot be resent.
    lost = Q(state=State.FAILED) & ~Q(body="") | Q(state=State.WAITING, attempts__gte=TRIES_IN_AN_HOUR)
    return rows.filter(lost, state__in=[State.FAILED, State.WAITING])  # lets the index skip sent rows


def not_arrived() -> dict[str, int]:
    """How many are ``undelivered``, by state."""
    return dict(undelivered(Message.objects.all()).order_by().values_list("state").annotate(Count("pk")))


def waiting() -> Waiting:
    """Statistics of unsent messages. One query."""
    is_code = Q(secret_until__gt=timezone.now()) & ~Q(last_error__startswith=OF_ITS_READER)
    found = Message.objects.filter(state=State.WAITING).aggregate(
        messages=Count("pk"),
        due_since=Min("next_try_at", filter=Q(by_day=False)),
        code_since=Min("created_at", filter=is_code),
    )
    return Waiting(**found)


def set_aside() -> dict[str, int]:
    """Count failed scheduled items (``rows``) and those that failed repeatedly (``again``). One query."""
    return SetAside.objects.aggregate(rows=Count("pk"), again=Count("pk", filter=Q(tries__gt=1)))


def failed_jobs(since: dt.datetime) -> int:
    """Count the background jobs of all apps that failed since then. One query."""
    models: list[Any] = [model for model in apps.get_models() if issubclass(model, OrderedWork)]
    jobs = [
        model.objects.filter(state=FAILED, ended_at__gte=since).order_by().values_list(Value(1)) for model in models
    ]
    return jobs[0].union(*jobs[1:], all=True).order_by().count() if jobs else 0
