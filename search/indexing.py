"""Keeping what the search compares: the clock writes what changed, every minute.

A row is searchable within a minute after it became public. In between nothing can be shown that is not public, because
``finding`` reads the rows themselves once more.
"""

import datetime as dt
import hashlib
import json

from django.db import transaction
from django.db.models import Exists, OuterRef

from post.tasks.failed_jobs import do_each, do_together
from search.models import Kind, SearchEntry
from search.pages import refresh_pages
from search.rows import keys_of, more_of, public_data, titles_of
from search.sources import MOVING, SOURCES

BATCH = 500
JOB = "what the search knows"


def refresh_entries(*, read_all: bool = False):
    """Write the entries whose rows changed, take out those whose rows are gone; gives how many were touched.

    A query, three for each kind and two writes where something changed. Rows that nobody can change any more are read
    once, unless ``read_all``; the words of unchanged ones are not made anew.
    """
    refresh_pages()
    return sum(do_each(JOB, SOURCES, lambda kind: refresh_kind(kind, SOURCES[kind], read_all=read_all)))


@transaction.atomic
def refresh_kind(kind, source, *, read_all: bool = False):
    entries, rows = SearchEntry.objects.filter(kind=kind), source()
    if kind in MOVING and not read_all:
        rows = rows.filter(~Exists(entries.filter(row=OuterRef("pk"))) | MOVING[kind]())
    known, changed = dict(entries.values_list("row", "digest")), []
    for row, stored in rows.values_list("pk", "data"):
        data = public_data(kind, stored)
        digest = digest_of(data, kind)
        if known.get(row) != digest:
            changed.append((kind, row, data, digest))
    if changed:
        do_together(JOB, changed, save_entries, name=lambda facts: f"{facts[0]}/{facts[1]}")
        if kind == Kind.MEETING:  # a decision is also found by the title of its agenda item, once that is public
            refresh_kind(Kind.DECISION, SOURCES[Kind.DECISION], read_all=True)
    gone = list(entries.exclude(row__in=source().values("pk")).values_list("row", flat=True))
    for start in range(0, len(gone), BATCH):
        SearchEntry.objects.filter(kind=kind, row__in=gone[start : start + BATCH]).delete()
    return len(changed) + len(gone)


@transaction.atomic
def save_entries(changed):
    SearchEntry.objects.bulk_create(
        [entry(*facts) for facts in changed],
        batch_size=BATCH,
        update_conflicts=True,
        unique_fields=["kind", "row"],
        update_fields=["names", "search_text", "day", "digest"],
    )


def digest_of(data, kind=None):
    if kind == Kind.MEETING:  # its title comes from the catalogue, so rewording it must renew the entry
        data = [data, *titles_of(kind, data)]
    if kind in (Kind.COURSE, Kind.JOB, Kind.NEED):  # their city is indexed in both scripts
        data = [data, *more_of(data)]
    return hashlib.sha256(json.dumps(data, sort_keys=True, ensure_ascii=False).encode()).hexdigest()


def entry(kind, row, data, digest):
    names, everything = keys_of(kind, data)
    return SearchEntry(
        kind=kind,
        row=row,
        names=names,
        search_text=everything,
        day=dt.date.fromisoformat(data["date"]) if data["date"] else None,
        digest=digest,
    )
