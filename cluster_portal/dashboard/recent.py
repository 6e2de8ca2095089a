"""The latest entries of the audit log, as the dashboard lists them."""

import datetime as dt
from dataclasses import dataclass

from django.apps import apps
from django.conf import settings
from django.urls import reverse

from accounts.demo_sign_in import demo_record
from accounts.models import User
from filing.audit.labels import kind_in_words, objects_in_words, state_in_words
from filing.hidden_rows import first_readable
from filing.models import StateChange
from trainings.models import Enrolment

SHOWN = 5
LOADING_TAKES = dt.timedelta(hours=1)  # at most
# Models whose audit key is only a number or a code: the column that holds it, then the relations that their name needs.
KEYED_BY = {
    "accounts.user": ("pk",),
    "dues.payment": ("pk", "charge__firm", "charge__schedule", "enrolment__learner", "enrolment__course"),
    "dues.receipt": ("pk", "charge__firm", "charge__schedule"),
    "handover.duty": ("number",),
    "ideas.idea": ("pk",),
    "market.finding": ("number",),
    "market.need": ("number",),
    "members.firm": ("tracking_code",),
    "notices.notice": ("pk",),
    "reach.visit": ("pk",),
    "trainings.vacancy": ("number",),
}


@dataclass(frozen=True)
class Action:
    kind: str
    record: str
    state: str
    by: User | None
    at: dt.datetime
    url: str


def recent_actions(user: User) -> list[Action]:
    """Everyone's actions for a user who may read the audit log; otherwise the user's own, without links."""
    reads_all = user.has_perm("filing.view_statechange")
    entries = StateChange.objects.filter(by__isnull=False) if reads_all else StateChange.objects.filter(by=user)
    if settings.DEMO and (created := demo_record()):
        # The sample's past years were entered just before this record, at the time of loading.
        entries = entries.exclude(pk__lt=created.pk, at__gte=created.at - LOADING_TAKES)
    latest = first_readable(entries.select_related("by").order_by("-at", "-pk"), user, SHOWN)
    objects_in_words(latest)
    names = _names(latest, user) | _enrolment_names(latest, user)
    return [
        Action(
            kind=kind_in_words(entry.model),
            record=names.get((entry.model, entry.object_key), entry.shown_object),
            state=state_in_words(entry.model, entry.new),
            by=entry.by,
            at=entry.at,
            url=reverse("admin:filing_statechange_change", args=[entry.pk]) if reads_all else "",
        )
        for entry in latest
    ]


def _names(entries: list[StateChange], user: User) -> dict[tuple[str, str], str]:
    """The names of the records that the user may view, by model and audit key. One query for each model."""
    names = {}
    for label in {entry.model for entry in entries} & set(KEYED_BY):
        if not user.has_perm(label.replace(".", ".view_")):
            continue
        column, *related = KEYED_BY[label]
        keys = [entry.object_key for entry in entries if entry.model == label]
        keys = [key for key in keys if key.isdecimal() or column == "tracking_code"]
        rows = apps.get_model(label).objects.filter(**{f"{column}__in": keys})
        rows = rows.visible_to(user) if hasattr(rows, "visible_to") else rows
        for row in rows.select_related(*related) if related else rows:
            names[label, str(getattr(row, column))] = str(row)
    return names


def _enrolment_names(entries: list[StateChange], user: User) -> dict[tuple[str, str], str]:
    """The key ends in a number, which would read as a count: “15 withdrawn”. At most one query."""
    label = Enrolment._meta.label_lower
    keys = [entry.object_key.partition("#") for entry in entries if entry.model == label]
    if not keys or not user.has_perm("trainings.view_enrolment"):
        return {}
    rows = Enrolment.objects.visible_to(user).filter(
        course__slug__in=[key[0] for key in keys], number__in=[int(key[2]) for key in keys if key[2].isdecimal()]
    )
    return {(label, row.key): str(row) for row in rows.select_related("learner", "course")}
