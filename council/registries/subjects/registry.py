"""Which app describes and moves which linked items, and the lock on them during a ballot."""

import hashlib
import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet

from accounts.models import User
from core.db.conditions import compiled_condition
from core.governance import gettext as _
from council.models import AgendaItem, Ballot, Decision, Invitation
from council.registries import effects
from council.registries.subjects.values import LANGUAGES, Item, ShownDifference, Stored
from persian.numbers import DASH
from persian.private_numbers import mask_within

Snapshot = list[Stored]
Describe = Callable[[Decision], Iterable[Item]]
Move = Callable[[Decision, Decision, Any], None]
MoveItem = Callable[[AgendaItem, AgendaItem, Any], None]
WasLinked = Callable[[list[int]], bool]


@dataclass(frozen=True)
class Subject:
    describe: Describe | None
    move: Move | None
    move_item: MoveItem | None
    hold: Callable[[Decision], object] | None
    order: int
    was_linked: WasLinked | None = None
    repeats_changes: Callable[[Decision], bool] | None = None
    has_outdated_text: Callable[[Decision], bool] | None = None
    refresh_text: Callable[[Decision], None] | None = None


_subjects: dict[str, Subject] = {}


def register(
    name: str,
    *,
    describe: Describe | None,
    move: Move | None,
    move_item: MoveItem | None = None,
    hold: Callable[[Decision], object] | None = None,
    order: int = 50,
    was_linked: WasLinked | None = None,
    repeats_changes: Callable[[Decision], bool] | None = None,
    has_outdated_text: Callable[[Decision], bool] | None = None,
    refresh_text: Callable[[Decision], None] | None = None,
) -> None:
    """Register the subject of the effect ``name``. Called in ``AppConfig.ready()``.

    ``describe(decision)`` yields the items of a proposal, or those that an adopted decision approved.
    ``move(old, new, by)`` links them to the proposal that continues it, and ``move_item(old, new, by)`` does so for
    what is linked to its agenda item. An effect that has no linked items of its own passes None. ``hold(decision)``
    locks the rows that ``describe`` reads, so that no edit gets in between comparing them and adopting.
    ``was_linked(keys)`` says whether any of these proposals ever had such an item. ``repeats_changes(decision)`` says
    whether its text is the drafted one, which only repeats the items' before-and-after tables.
    ``has_outdated_text(decision)`` says whether its text was drafted for an item that has changed or is no longer
    linked. ``refresh_text(decision)`` updates the drafted text of a proposal that was moved or proposed again.
    """
    _subjects[name] = Subject(
        describe, move, move_item, hold, order, was_linked, repeats_changes, has_outdated_text, refresh_text
    )


def registered() -> dict[str, Subject]:
    return dict(sorted(_subjects.items(), key=lambda pair: (pair[1].order, pair[0])))


def snapshot(decision: Decision) -> Snapshot:
    """Everything the proposal acts on right now, as JSON. The minutes quote it, so private numbers are masked."""
    return [
        mask_within(item.stored(f"{name}:"))
        for name, subject in registered().items()
        if subject.describe
        for item in subject.describe(decision)
    ]


def hold(decision: Decision) -> None:
    for subject in registered().values():
        if subject.hold:
            subject.hold(decision)


def repeats_changes(decision: Decision) -> bool:
    return any(subject.repeats_changes(decision) for subject in _subjects.values() if subject.repeats_changes)


def has_outdated_text(decision: Decision) -> bool:
    return any(subject.has_outdated_text(decision) for subject in _subjects.values() if subject.has_outdated_text)


def refresh_text(decision: Decision) -> None:
    for subject in registered().values():
        if subject.refresh_text:
            subject.refresh_text(decision)


@compiled_condition
def is_linked() -> QuerySet[Decision]:
    condition = Q(pk__in=[])
    for kind in effects.kinds().values():
        if not kind.is_way:
            condition |= kind.which
    return Decision.objects.filter(condition)


def has_links() -> Q:
    """The condition on decisions that have linked items. It spares describing those that have none."""
    return Q(is_linked())


def has_lost_links(decision: Decision) -> bool:
    """Whether the proposal has no linked items, although it or a proposal that it continues had some."""
    if Decision.objects.filter(has_links(), pk=decision.pk).exists():
        return False
    keys = [decision.pk]
    thread = decision.agenda_item.thread
    meetings = Q(meeting=decision.agenda_item.meeting_id)
    if thread:
        earlier = Decision.objects.filter(agenda_item__thread=thread, pk__lt=decision.pk, text=decision.text)
        keys += earlier.exclude(agenda_item=decision.agenda_item_id).values_list("pk", flat=True)
        meetings = Q(meeting__agenda__thread=thread)
    sent = Invitation.objects.filter(meetings, proposals__isnull=False).values_list("proposals", flat=True)
    return (
        any(subject.was_linked(keys) for subject in _subjects.values() if subject.was_linked)
        or any(records.get(str(key), {}).get("subject") for records in sent if records for key in keys)
        or any(Ballot.objects.filter(decision__in=keys[1:]).values_list("subject", flat=True))
    )


def require_links(decision: Decision) -> None:
    if has_lost_links(decision):
        text = _(
            "This proposal has lost its linked items, so adopting it would change nothing. Link them again, or "
            "withdraw the proposal."
        )
        raise ValidationError(text, code="links lost")
    if has_outdated_text(decision):
        text = _(
            "The text of this proposal describes an item that has changed or is no longer linked to it. Correct the "
            "Persian and English texts, or withdraw the proposal."
        )
        raise ValidationError(text, code="text outdated")


def for_minutes(items: Snapshot) -> Snapshot:
    """What the public minutes say of a snapshot: no parts, no database keys, and only the facts meant for them."""
    return [
        {
            "action": item["action"],
            "title": item["title"],
            "facts": [fact_for_minutes(fact) for fact in item["facts"] if fact.get("in_minutes")],
            **({"table": item["table"]} if "table" in item else {}),
            **(
                {"changes": [{"fa": row["fa"], "en": row["en"]} for row in item["changes"]]}
                if "changes" in item
                else {}
            ),
        }
        for item in items
        if not item.get("is_hidden")
    ]


def reconstructed(decision: Decision) -> Snapshot:
    """What a decision approved that was adopted before the list was stored with it (release 0.2.0); otherwise empty.

    No query if the decision is annotated with ``has_links=False``.
    """
    if not decision.snapshot or "approved" in decision.snapshot or not getattr(decision, "has_links", True):
        return []
    return for_minutes(snapshot(decision)) if decision.is_in_force else []


def fact_for_minutes(fact: Stored) -> Stored:
    if fact["type"] == "choice":
        return {"label": fact["label"], "type": "text", "value": fact["wording"]}
    return {name: fact[name] for name in ("label", "type", "value")}


def compared_rows(item: Stored) -> list[Stored]:
    """An item's facts, and its changes in the form of facts."""
    rows = list(item["facts"])
    for row in item.get("changes", []):
        if row["key"]:
            texts = {language: ShownDifference(**row[language]) for language in LANGUAGES}
            label = {language: text.name for language, text in texts.items()}
            wording = {language: text.before if text.after == DASH else text.after for language, text in texts.items()}
            rows.append(row | {"type": "choice", "label": label, "wording": wording})
    return rows


def comparable(items: Snapshot) -> dict[str, Any]:
    """A snapshot without its labels and its order."""
    return {
        item["key"]: [
            item["title"],
            {row["key"]: row["value"] for row in compared_rows(item)},
            comparable(item["parts"]),
        ]
        for item in items
    }


def fingerprint(items: Snapshot) -> str:
    """A short digest for a hidden form field: equal exactly when two snapshots have the same values."""
    return hashlib.sha256(json.dumps(comparable(items), sort_keys=True).encode()).hexdigest()[:24]


def move(old: Decision, new: Decision, by: User) -> None:
    for subject in registered().values():
        if subject.move:
            subject.move(old, new, by)
    refresh_text(new)


def move_item(old: AgendaItem, new: AgendaItem, by: User) -> None:
    for subject in registered().values():
        if subject.move_item:
            subject.move_item(old, new, by)


def under_ballot(which: Q) -> QuerySet[Decision]:
    """The proposals matching ``which`` that were sent out for a vote by mail and have no result yet."""
    return Decision.objects.filter(which, state=Decision.State.PROPOSED, ballot__isnull=False)


def require_unlocked(which: Q) -> None:
    """Refuse to change something while a proposal that acts on it (``which``) is under ballot. One query.

    It takes no row lock, so it cannot deadlock with an adoption. An edit that races with sending the ballot is caught
    when the result is recorded, by ``require_unchanged``.
    """
    if under_ballot(which).exists():
        raise ValidationError(
            _(
                "The council is voting on this by correspondence. It cannot be changed until the vote is closed or "
                "withdrawn."
            ),
            code="asked",
        )
