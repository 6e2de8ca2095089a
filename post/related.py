"""Links from undelivered messages to what they were about."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.urls import reverse

from core import modules
from post.models import Message


@dataclass(frozen=True)
class Target:
    """``view`` takes the value of ``column`` in the row that a message is about. ``kinds``: only these link."""

    title: Any
    view: str
    permission: str
    column: str = "pk"
    kinds: tuple[str, ...] = ()


_targets: dict[str, Target] = {}


def register(label: str, target: Target) -> None:
    """Most messages are private, so the page must be one that many recipients share: a course, not an enrolment."""
    _targets[label] = target


def links_of(messages: Iterable[Message], user: Any) -> dict[int, tuple[str, str]]:
    """URL and title by message, where the row still exists and the user may open it. One query for each model."""
    by_model = defaultdict(list)
    for message in messages:
        is_retried = message.state == Message.State.WAITING and message.attempts
        if (is_retried or message.state == Message.State.FAILED) and message.about_id.isdecimal():
            by_model[message.about.partition("/")[0]].append(message)
    links = {}
    for label, group in by_model.items():
        target = _targets.get(label)
        if target is None or not user.has_perm(target.permission) or not modules.allows("urls", target.view):
            continue
        rows = apps.get_model(label).objects.filter(pk__in={message.about_id for message in group})
        keys = dict(rows.values_list("pk", target.column))
        for message in group:
            key = keys.get(int(message.about_id))
            if key and (not target.kinds or message.kind_name in target.kinds):
                links[message.pk] = reverse(target.view, args=[key]), str(target.title)
    return links
