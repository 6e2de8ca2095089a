"""The council's work in “Recent activity”. Votes, replies and comments are never listed."""

from collections.abc import Collection
from functools import partial
from typing import Any

from django.db.models import Q

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core.admin.record_parts import admin_url
from core.governance import gettext_lazy as _
from council.models import ActionItem, Decision, Meeting
from council.services.revoking import REVOKED
from persian.direction import reference

State = Meeting.State


def find_decisions(condition: Q, keys: Collection[str], user: User) -> dict[str, Record]:
    rows = Decision.objects.visible_to(user).without_corrections().filter(condition).select_related("agenda_item")
    return {
        decision.key: Record(f"{decision.agenda_item.shown_title} ({reference(decision.number)})", admin_url(decision))
        for decision in rows_with(rows, "number", keys)
    }


def find_meetings(states: Collection[str], keys: Collection[str], user: User) -> dict[str, Record]:
    rows = Meeting.objects.visible_to(user).filter(state__in=states).exclude(number=Meeting.BETWEEN)
    found = in_years(rows.select_related("year"), "year__year", keys)
    return {meeting.key: Record(str(meeting), admin_url(meeting, "board")) for meeting in found if meeting.key in keys}


def find_done_items(keys: Collection[str], user: User) -> dict[str, Record]:
    rows = ActionItem.objects.visible_to(user).filter(state=ActionItem.State.DONE).select_related("meeting__year")
    found = in_years(rows, "meeting__year__year", keys)
    return {item.key: Record(str(item), admin_url(item)) for item in found if item.key in keys}


def in_years(rows: Any, column: str, keys: Collection[str]) -> Any:
    """The key of a meeting, and of all that belongs to it, starts with its year."""
    return rows_with(rows, column, {key.partition("-")[0] for key in keys})


def decision_topics() -> list[Topic]:
    """An adoption names no author: by correspondence, that is the member whose vote decided it."""
    topic = partial(Topic, icon="council", model=Decision, permissions=("council.view_decision",), is_single=True)
    in_force = Q(revocation__isnull=True)
    return [
        topic(
            title=_("Decision adopted"),
            new=Decision.State.ADOPTED,
            find=partial(find_decisions, in_force & Q(paper_minutes__isnull=True)),
        ),
        topic(
            title=_("Earlier decision entered"),
            new=Decision.State.ADOPTED,
            find=partial(find_decisions, in_force & Q(paper_minutes__isnull=False)),
        ),
        topic(
            title=_("Decision revoked"), icon="undo", new=REVOKED, find=partial(find_decisions, Q()), names_author=True
        ),
    ]


def meeting_topics() -> list[Topic]:
    """Each holds only while the meeting is in that state, so a step that was taken back is not told."""
    topic = partial(
        Topic, icon="council", model=Meeting, permissions=("council.view_meeting",), is_single=True, names_author=True
    )
    return [
        topic(title=_("Meeting called"), new=State.CALLED, find=partial(find_meetings, [State.CALLED])),
        topic(title=_("Meeting cancelled"), new=State.CANCELLED, find=partial(find_meetings, [State.CANCELLED])),
        topic(
            title=_("Meeting held"),
            new=State.HELD,
            old=(State.DRAFT, State.CALLED),
            find=partial(find_meetings, Meeting.AFTER),
        ),
        topic(title=_("Minutes published"), new=State.PUBLISHED, find=partial(find_meetings, [State.PUBLISHED])),
    ]


def register_topics() -> None:
    done = Topic(
        title=_("Action items done"),
        icon="check",
        model=ActionItem,
        new=ActionItem.State.DONE,
        find=find_done_items,
        permissions=("council.view_actionitem",),
        names_author=True,
    )
    register(10, *meeting_topics(), *decision_topics(), done)
