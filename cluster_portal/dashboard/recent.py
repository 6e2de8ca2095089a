"""A council member's latest entries in the audit log, for the “My record” page."""

import datetime as dt
from dataclasses import dataclass

from django.apps import apps
from django.conf import settings

from accounts.models import User
from accounts.views.demo_sign_in import demo_record
from filing.audit.labels import kind_in_words, objects_in_words, state_in_words
from filing.hidden_rows import first_readable
from filing.models import StateChange

SHOWN = 5
LOADING_TAKES = dt.timedelta(hours=1)  # at most
# Models that a council member may act on and whose audit key is only a number: the column that holds it.
KEYED_BY = {"handover.duty": "number", "ideas.idea": "pk", "market.finding": "number", "market.need": "number"}


@dataclass(frozen=True)
class Action:
    kind: str
    record: str
    state: str
    at: dt.datetime


def recent_actions(user: User) -> list[Action]:
    entries = StateChange.objects.filter(by=user)
    if settings.DEMO and (created := demo_record()):
        # The sample's past years were entered just before this record, at the time of loading.
        entries = entries.exclude(pk__lt=created.pk, at__gte=created.at - LOADING_TAKES)
    latest = first_readable(entries.order_by("-at", "-pk"), user, SHOWN)
    objects_in_words(latest)
    names = _names(latest, user)
    return [
        Action(
            kind=kind_in_words(entry.model),
            record=names.get((entry.model, entry.object_key), entry.shown_object),
            state=state_in_words(entry.model, entry.new),
            at=entry.at,
        )
        for entry in latest
    ]


def _names(entries: list[StateChange], user: User) -> dict[tuple[str, str], str]:
    """The names of the records that the user may view, by model and audit key. One query for each model."""
    names = {}
    for label in {entry.model for entry in entries} & set(KEYED_BY):
        if not user.has_perm(label.replace(".", ".view_")):
            continue
        column = KEYED_BY[label]
        keys = [entry.object_key for entry in entries if entry.model == label and entry.object_key.isdecimal()]
        rows = apps.get_model(label).objects.filter(**{f"{column}__in": keys})
        rows = rows.visible_to(user) if hasattr(rows, "visible_to") else rows
        for row in rows:
            names[label, str(getattr(row, column))] = str(row)
    return names
