"""What can be followed: each room registers its kinds in ``AppConfig.ready()`` and says what is new of them.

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
    """One new thing, in the language that is active. ``url``: whole; it also says which things are the same.

    ``told_as``: how the keys of other letters about it begin: who got one of those is not told again.
    ``revises``: for a change or cancellation, when the thing was first announced. Only who heard that is told.
    """

    at: dt.datetime
    title: str
    text: str
    url: str
    told_as: str = ""
    revises: dt.datetime | None = None


@dataclass(frozen=True)
class Fresh:
    """What is new of a topic; without a name there is nothing."""

    named: Named | None
    news: list[News]


@dataclass(frozen=True)
class Subject:
    """One kind of topics. Everything here gives only what a stranger may see, in a fixed number of queries.

    ``names(keys)``: those of the keys that there are. ``news(keys, since, until)``: what became public after ``since``
    and up to ``until``, the newest first. ``offered()``: the keys that a follower's own page offers.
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
    """Those of the topics that there are and that everybody may see."""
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
    """What is new of each topic. A kind that cannot be read is set aside, and its topics are missing."""
    asked = by_kind(topics)

    def read(kind: str) -> dict[str, Fresh]:
        news = _subjects[kind].news(asked[kind], since, until) if modules.allows("topics", kind) else {}
        names = _subjects[kind].names([key for key, found in news.items() if found]) if any(news.values()) else {}
        return {topic_of(kind, key): Fresh(names.get(key), news.get(key, [])) for key in asked[kind]}

    return {topic: fresh for part in do_each(JOB, asked, read) for topic, fresh in part.items()}
