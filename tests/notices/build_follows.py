"""Somebody who follows something, and the next morning."""

import datetime as dt

from django.utils import timezone

from notices.models import Follow, Follower
from notices.services import following as services
from notices.services import telling
from post.models import Message

READER = "reader@example.org"


def follower(*topics, contact=READER):
    for topic in topics:
        made = services.follow(contact=contact, topic=topic)
    return made


def next_morning():
    """A day later the worker writes until nobody is due; gives the letters that came of it, the oldest first."""
    known = set(Message.objects.values_list("pk", flat=True))
    Follow.objects.update(told_until=timezone.now() - dt.timedelta(days=1))
    Follower.objects.update(next_at=timezone.now() - dt.timedelta(minutes=5))
    return written(known)


def written(known=()):
    while telling.write_letters():
        pass
    return list(Message.objects.exclude(pk__in=known).order_by("pk"))


def an_hour_ago():
    return timezone.now() - dt.timedelta(hours=1)
