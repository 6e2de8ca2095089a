"""The background job that sends each follower a digest."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterable, Mapping

from django.conf import settings
from django.db import transaction
from django.utils import timezone, translation

from council.models import Cluster
from notices.models import Follow, Follower
from notices.notifications.following import Part, news_letter
from notices.registries.subjects import JOB, Fresh, News, news_of
from post.models import Message
from post.services import send_missing
from post.tasks import date_check
from post.tasks.failed_jobs import do_each

AT_A_TIME = 100  # followers per batch; a batch blocks other SQLite writers
HOUR = 8  # in the time zone of the portal
SATURDAY = 5
WRITTEN = dt.timedelta(minutes=1)  # newer rows may not be committed yet
SOON = dt.timedelta(minutes=1)
WEEK = dt.timedelta(days=7)  # what is new on a follower's own page, where an SMS leads


def write_letters() -> int:
    """Process the next batch of due followers and return its size. One query if none is due.

    Digests wait like scheduled jobs: under a wrong date they would skip all news until that date.
    """
    is_due = Follower.objects.due(timezone.now()).exists() and not date_check.is_in_doubt()
    return write_next() if is_due else 0


@transaction.atomic
def write_next() -> int:
    """Reschedule every follower of the batch; news that failed now is sent next time."""
    now = timezone.now()
    due = list(Follower.objects.due(now).select_for_update(of=("self",))[:AT_A_TIME])
    follows = defaultdict(list)
    for row in Follow.objects.filter(follower__in=due).select_related("follower"):
        follows[row.follower_id].append(row)
    made: list[Message] = []
    told: list[int] = []
    for language in sorted({follower.language for follower in due}):
        readers = {one: follows[one.pk] for one in due if one.language == language and follows[one.pk]}
        with translation.override(language):
            tell(readers, now, made, told)
    send_missing(made)
    Follow.objects.filter(pk__in=told, told_until__lt=now - WRITTEN).update(told_until=now - WRITTEN)
    for is_mail in (True, False):
        keys = [follower.pk for follower in due if ("@" in follower.contact) == is_mail]
        Follower.objects.filter(pk__in=keys).update(next_at=next_look(now, is_mail=is_mail))
    return len(due)


def next_look(now: dt.datetime, *, is_mail: bool) -> dt.datetime:
    """Tomorrow morning; for SMS next Saturday, when the week starts. In the demo, almost immediately."""
    if settings.DEMO:
        return now + SOON
    day = timezone.localdate(now) + dt.timedelta(days=1)
    if not is_mail:
        day += dt.timedelta(days=(SATURDAY - day.weekday()) % 7)
    return dt.datetime.combine(day, dt.time(HOUR), timezone.get_default_timezone())


def tell(readers: Mapping[Follower, list[Follow]], now: dt.datetime, made: list[Message], told: list[int]) -> None:
    """Add the messages to ``made``, and to ``told`` the follows that are done. In the language that is active."""
    rows = [row for follows in readers.values() for row in follows]
    if not rows:
        return
    news = news_of({row.topic for row in rows}, min(row.told_until for row in rows), now - WRITTEN)
    known = told_already(readers, news)
    cluster = Cluster.objects.first()

    def write(follower: Follower) -> tuple[list[int], Message | None]:
        read = [row for row in readers[follower] if row.topic in news]
        parts = parts_of(read, news, known[follower.contact])
        return [row.pk for row in read], news_letter(follower, parts, cluster, now) if parts else None

    for keys, letter in do_each(JOB, readers, write, is_writing=False):
        told += keys
        made += [letter] if letter else []


def told_already(readers: Iterable[Follower], news: Mapping[str, Fresh]) -> Mapping[str, set[str]]:
    """By address, the key prefixes of other messages about the same news. At most one query."""
    things = [one for fresh in news.values() for one in fresh.news if one.told_as]
    known: defaultdict[str, set[str]] = defaultdict(set)
    if things:
        begins = {one.told_as for one in things}
        letters = Message.objects.filter(to__in=[reader.contact for reader in readers])
        letters = letters.filter(created_at__gte=min(one.at for one in things)).order_by()
        for to, key in letters.values_list("to", "key"):
            known[to] |= {begin for begin in begins if key.startswith(begin)}
    return known


def is_news_to(follow: Follow, news: News) -> bool:
    heard_of_it = news.revises is None or follow.since <= news.revises <= follow.told_until
    return heard_of_it and news.at > follow.told_until


def parts_of(follows: Iterable[Follow], news: Mapping[str, Fresh], known: set[str]) -> list[Part]:
    """A follower's digest: each item once, under its first topic."""
    parts: list[Part] = []
    seen: set[str] = set()
    for row in follows:
        fresh = news[row.topic]
        new = [one for one in fresh.news if is_news_to(row, one) and one.told_as not in known]
        if fresh.named and (new := [one for one in new if one.url not in seen]):
            seen |= {one.url for one in new}
            parts.append(Part(row.topic, fresh.named, new))
    return parts
