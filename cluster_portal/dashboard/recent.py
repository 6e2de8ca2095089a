"""The latest entries of the audit log, as the dashboard lists them."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from filing.audit.labels import kind_in_words, objects_in_words, state_in_words
from filing.hidden_rows import exclude_sealed
from filing.models import StateChange

SHOWN = 5


@dataclass(frozen=True)
class Action:
    kind: str
    record: str
    state: str
    by: Any
    at: dt.datetime
    url: str


def recent_actions(user: Any) -> list[Action]:
    """Everyone's actions for a user who may read the audit log; otherwise the user's own, without links."""
    reads_all = user.has_perm("filing.view_statechange")
    entries = StateChange.objects.filter(by__isnull=False) if reads_all else StateChange.objects.filter(by=user)
    latest = list(exclude_sealed(entries).select_related("by").order_by("-at", "-pk")[:SHOWN])
    objects_in_words(latest)
    return [
        Action(
            kind=kind_in_words(entry.model),
            record=entry.shown_object,
            state=state_in_words(entry.model, entry.new),
            by=entry.by,
            at=entry.at,
            url=reverse("admin:filing_statechange_change", args=[entry.pk]) if reads_all else "",
        )
        for entry in latest
    ]
