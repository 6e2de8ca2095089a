"""Which firms a notice's latest messages have reached, read from the outbox."""

from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

from django.db.models import Exists, OuterRef, Q

from members.models import Firm
from notices.models import Notice, NoticeStop
from notices.notifications import letters
from post.audience import messages_about
from post.delivery_state import DeliveryState, best_state
from post.models import Message

ANNOUNCING = (letters.NEW, letters.CHANGED, letters.PAUSED, letters.CANCELLED)


@dataclass
class Delivery:
    """The ids of firms by state. ``is_cancellation`` and ``version`` describe the messages that were counted."""

    firms: dict[DeliveryState, list[int]] = field(default_factory=dict)
    version: int = 0
    is_cancellation: bool = False


def read_delivery(notice: Notice) -> Delivery:
    """One query, and another unless all have left."""
    legacy = Q(key__startswith=f"notice-{letters.NEW}/{notice.pk}/")
    messages = messages_about(notice, [letters.KINDS[kind] for kind in ANNOUNCING], legacy)
    rows = list(messages.values("key", "state", "drop_reason", "facts", "kind_name"))
    version = max(map(version_of, rows), default=0)
    latest = [row for row in rows if version_of(row) == version]
    states = defaultdict(list)
    for row, firms in count_towards(latest):
        for firm in firms:
            states[firm].append(row["state"])
    is_cancellation = any(row["kind_name"] == letters.KINDS[letters.CANCELLED].name for row in latest)
    delivery = Delivery(version=version, is_cancellation=is_cancellation)
    for firm, own in states.items():
        delivery.firms.setdefault(best_state(own), []).append(firm)
    return delivery


def version_of(row: dict[str, Any]) -> int:
    return int((row["facts"] or {}).get("version", 0))


def count_towards(rows: list[dict[str, Any]]) -> list[tuple[dict[str, Any], list[int]]]:
    """Each message that is still owed or has left, with the firms that it stands for."""
    has_unsent = any(row["state"] != Message.State.SENT for row in rows)
    survivors, excused = read_standing() if has_unsent else ({}, set())
    counted = []
    for row in rows:
        firms = [survivors.get(firm, firm) for firm in letters.firms_of(row["key"], row["facts"])]
        # A shared message is dropped for its first firm's sake. Her other firms were still owed it.
        if row["drop_reason"] == Message.DropReason.OBSOLETE:
            firms = [firm for firm in firms if firm not in excused]
        if row["drop_reason"] != Message.DropReason.SUPERSEDED:
            counted.append((row, firms))
    return counted


def read_standing() -> tuple[dict[int, int], set[int]]:
    """The survivors of merged firms, and the firms that are owed no notice: unsubscribed, suspended or gone."""
    is_stopped = Exists(NoticeStop.objects.filter(firm=OuterRef("pk")))
    rows = list(Firm.objects.filter(is_stopped | ~Q(state=Firm.State.ACTIVE)).values_list("pk", "merged_into"))
    return {firm: survivor for firm, survivor in rows if survivor}, {firm for firm, survivor in rows if not survivor}
