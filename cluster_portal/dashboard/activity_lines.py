"""The lines of “Recent activity”, read from the audit log. ``accounts.registries.activity`` says which entries."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass
from typing import NamedTuple

from django.db.models import QuerySet
from django.utils import timezone

from accounts.domain import roles
from accounts.models import User
from accounts.registries.activity import Record, Topic, list_topics
from cluster_portal.dashboard.recent import audit_entries
from filing.models import StateChange

MOST_NAMED = 30
STAFF_ROLES = set(roles.ADMIN_ROLES) - {roles.COUNCIL_MEMBER}


class Entry(NamedTuple):
    """An audit entry without its reason, which may be private."""

    at: dt.datetime
    pk: int
    model: str
    object_key: str
    old: str
    new: str
    role: str
    author: str | None
    is_by_superuser: bool | None

    @property
    def is_by_staff(self) -> bool:
        """The first account works without any role."""
        return bool(self.is_by_superuser) or not STAFF_ROLES.isdisjoint(self.role.split(", "))


@dataclass(frozen=True, kw_only=True)
class Line:
    """All entries of a topic, or one record of a single topic, which has no ``count``. ``day`` is that of the newest.

    ``records`` are the newest ones that have a name, and ``unnamed`` counts the rest of them.
    ``url`` is empty where the line is about several records.
    """

    title: str
    icon: str
    day: dt.date
    count: int | None
    url: str
    records: list[Record]
    unnamed: int
    authors: list[str]

    @property
    def record_count(self) -> int:
        return len(self.records) + self.unnamed


def list_lines(user: User, since: dt.date) -> list[Line]:
    """What others did from the start of that day, in the order of the topics."""
    topics = list_topics(user)
    entries = read_entries(topics, user, since)
    found = []
    for topic in topics:
        of_model = entries[topic.model._meta.label_lower]
        own = [entry for entry in of_model if entry.new in topic.new_states and topic.follows(entry.old)]
        records = topic.find({entry.object_key for entry in own}, user) if own else {}
        found.append((topic, [entry for entry in own if entry.object_key in records], records))
    newest = newest_per_record([entry for topic, own, _records in found if topic.is_single for entry in own])
    lines = []
    for topic, own, records in found:
        if topic.is_single:
            lines += [make_line(topic, [entry], records) for entry in own if entry in newest]
        elif own:
            lines.append(make_line(topic, own, records))
    return lines


def has_history(user: User) -> bool:
    """Whether anybody, on any day, did something of a kind that this user's list tells."""
    return entries_of(list_topics(user)).exists()


def entries_of(topics: list[Topic]) -> QuerySet[StateChange]:
    """Narrows the log to about those of the topics."""
    models = {topic.model._meta.label_lower for topic in topics}
    states = {state for topic in topics for state in topic.new_states}
    return audit_entries().filter(model__in=models, new__in=states).order_by()


def read_entries(topics: list[Topic], user: User, since: dt.date) -> dict[str, list[Entry]]:
    """By model, newest first. They are sorted here, because SQLite would scan the log to do it."""
    start = timezone.make_aware(dt.datetime.combine(since, dt.time.min))
    rows = entries_of(topics).filter(at__gte=start).exclude(by=user)
    columns = ("at", "pk", "model", "object_key", "old", "new", "role", "by__full_name", "by__is_superuser")
    entries = defaultdict(list)
    for entry in sorted((Entry(*row) for row in rows.values_list(*columns)), reverse=True):
        entries[entry.model].append(entry)
    return entries


def newest_per_record(entries: list[Entry]) -> set[Entry]:
    return set({(entry.model, entry.object_key): entry for entry in sorted(entries)}.values())


def make_line(topic: Topic, entries: list[Entry], records: dict[str, Record]) -> Line:
    distinct = list(dict.fromkeys(records[entry.object_key] for entry in entries))
    named = [record for record in distinct if record.name]
    authors = [entry.author for entry in entries if topic.names_author and entry.author and entry.is_by_staff]
    return Line(
        title=str(topic.title),
        icon=topic.icon,
        day=timezone.localdate(entries[0].at),
        count=None if topic.is_single else len({entry.object_key for entry in entries}),
        url=distinct[0].url if len(distinct) == 1 else "",
        records=named[:MOST_NAMED],
        unnamed=len(named[MOST_NAMED:]),
        authors=list(dict.fromkeys(authors)),
    )
