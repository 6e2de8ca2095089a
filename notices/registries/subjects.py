"""Registry of followable topics and their news. Apps register their kinds in ``AppConfig.ready()``.

A topic is a kind with the key of one thing: ``plan-1403-3``, ``needs-software``, ``courses``.
"""

import datetime as dt
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass

from core import modules
from post.tasks.failed_jobs import do_each

JOB = "letters to followers"


@dataclass(frozen=True)
class Named:
    """What a topic is called, and its page as a path."""

    title: str
    url: str


@dataclass(frozen=True)
class News:
    """A localised news item, identified by its absolute ``url``.

    ``told_as``: the key prefix of other messages about it, whose recipients are skipped. ``revises``: for a change or
    cancellation, the time of the first announcement; only its recipients are notified.
    """

    at: dt.datetime
    title: str
    text: str
    url: str
    told_as: str = ""
    revises: dt.datetime | None = None


@dataclass(frozen=True)
class Fresh:
    """A topic's news. ``named`` is None if there is none."""

    named: Named | None
    news: list[News]


@dataclass(frozen=True)
class Subject:
    """One kind of topics. Everything here returns only public data, in a fixed number of queries.

    ``names(keys)``: the names of existing keys. ``news(keys, since, until)``: what became public after ``since`` and up
    to ``until``, the newest first. ``offered()``: the keys that a follower's own page offers.
    """

    names: Callable[[Collection[str]], Mapping[str, Named]]
    news: Callable[[Collection[str], dt.datetime, dt.datetime], Mapping[str, list[News]]]
    offered: Callable[[], Iterable[str]]


_subjects: dict[str, Subject] = {}


def register(kind: str, subject: Subject) -> None:
    """``kind`` is one word without a dash; own pages name the kinds in the order in which they were registered."""
    _subjects[kind] = subject


def kind_of(topic: str) -> str:
    return topic.partition("-")[0]


def topic_of(kind: str, key: str) -> str:
    return f"{kind}-{key}" if key else kind


def by_kind(topics: Iterable[str]) -> dict[str, set[str]]:
    """The keys of each kind that is known."""
    found = defaultdict(set)
    for topic in topics:
        kind, _dash, key = topic.partition("-")
        if kind in _subjects:
            found[kind].add(key)
    return found


def names_of(topics: Iterable[str]) -> dict[str, Named]:
    """The names of the topics that exist and are public."""
    return {
        topic_of(kind, key): named
        for kind, keys in by_kind(topics).items()
        for key, named in _subjects[kind].names(keys).items()
    }


def offered_topics() -> dict[str, Named]:
    """What a follower's own page offers."""
    kinds = [kind for kind in _subjects if modules.allows("topics", kind)]
    return names_of([topic_of(kind, key) for kind in kinds for key in _subjects[kind].offered()])


def news_of(topics: Iterable[str], since: dt.datetime, until: dt.datetime) -> dict[str, Fresh]:
    """The news of each topic. A kind that fails is recorded as a failed job and omitted."""
    asked = by_kind(topics)

    def read(kind: str) -> dict[str, Fresh]:
        news = _subjects[kind].news(asked[kind], since, until) if modules.allows("topics", kind) else {}
        names = _subjects[kind].names([key for key, found in news.items() if found]) if any(news.values()) else {}
        return {topic_of(kind, key): Fresh(names.get(key), news.get(key, [])) for key in asked[kind]}

    return {topic: fresh for part in do_each(JOB, asked, read) for topic, fresh in part.items()}
