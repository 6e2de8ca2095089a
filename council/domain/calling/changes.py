"""Changes to a meeting since its last invitation."""

import datetime as dt
import hashlib
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from council.domain.calling.proposals import as_shown, draft_key, draft_of, subject_of
from council.models import Invitation, Meeting
from council.models.cluster import in_language
from council.registries import subjects
from filing.audit.labels import column_in_words
from persian.digits import localised
from persian.jalali import format_day


@dataclass(frozen=True)
class Former:
    """The meeting as of its last invitation. ``agenda`` is None for old invitations that did not store it."""

    held_on: dt.date
    starts_at: dt.time | None
    ends_at: dt.time | None
    place: str
    agenda: list[list[Any]] | None
    was_cancelled: bool  # since that invitation
    proposals: dict[str, Any] | None = None


def kept(agenda: list[Any]) -> list[list[Any]]:
    """The agenda snapshot for an invitation: each item's id, titles and a fingerprint of its proposals."""
    return [[item.pk, item.title, item.title_en, print_of(item.proposals)] for item in agenda]


def print_of(proposals: list[Any]) -> str:
    texts = "\n".join(f"{one.text}\n{one.text_en}" for one in proposals)
    return hashlib.sha256(texts.encode()).hexdigest()[:16] if proposals else ""


def said_by(invitation: Invitation, meeting: Meeting) -> Former | None:
    """The meeting as it was when this invitation, the first of its round, went out; None if unknown. Two queries."""
    earlier = meeting.history.filter(history_date__lte=invitation.invited_at).order_by("-history_date", "-history_id")
    then = earlier.values("held_on", "starts_at", "ends_at", "place").first()
    if then is None:
        return None
    later = meeting.history.filter(history_date__gt=invitation.invited_at, state=Meeting.State.CANCELLED)
    return Former(**then, agenda=invitation.agenda, was_cancelled=later.exists(), proposals=invitation.proposals)


def is_same_time(former: Former, meeting: Meeting) -> bool:
    """Whether the time is unchanged, so that earlier replies still apply."""
    times = (meeting.held_on, meeting.starts_at, meeting.ends_at)
    return not former.was_cancelled and times == (former.held_on, former.starts_at, former.ends_at)


def changed_names(former: Former, meeting: Meeting, agenda: list[Any]) -> list[str]:
    """Labels of the changed fields, such as “place” and “agenda”."""
    names = ["held_on", "starts_at", "ends_at", "place"]
    changed = [name for name in names if getattr(former, name) != getattr(meeting, name)]
    words = [str(column_in_words("council.meeting", name)) for name in changed]
    return words + ([_("agenda")] if agenda_lines(former, agenda) else [])


def changed_lines(former: Former, meeting: Meeting, agenda: list[Any]) -> list[str]:
    """One line per change with its former value; the message lists the current values below."""
    lines = [_("The meeting was cancelled, but will now go ahead.")] if former.was_cancelled else []
    for words, was, now in (
        (_("Date (previously %(former)s)"), format_day(former.held_on, "full"), format_day(meeting.held_on, "full")),
        (_("Time (previously %(former)s)"), hours(former), hours(meeting)),
        (_("Location (previously %(former)s)"), former.place, meeting.place),
    ):
        if was != now:
            lines.append(words % {"former": was or "—"})
    proposals = [one for item in agenda for one in getattr(item, "proposals", [])]
    open_ones = [one for one in proposals if not one.is_confidential and as_shown(former.proposals, str(one.pk))]
    return lines + agenda_lines(former, agenda) + [str(line) for one in open_ones for line in link_changes(former, one)]


def link_changes(former: Former, proposal: Any) -> list[subjects.Change]:
    """How the linked items of a proposal differ from those in the invitation."""
    sent = (former.proposals or {}).get(str(proposal.pk))
    return subjects.changes(sent["subject"], subject_of(proposal)) if sent else []


def have_drafts_changed(former: Former, item: Any) -> bool:
    sent = (former.proposals or {}).get(draft_key(item), {}).get("subject", [])
    return bool(subjects.changes(sent, draft_of(item)))


def hours(meeting: Meeting | Former) -> str:
    """«10:30», or «10:30 to 12:00» where an end is planned."""
    begin, end = (localised(f"{time:%H:%M}") if time else "" for time in (meeting.starts_at, meeting.ends_at))
    return _("%(begin)s to %(end)s") % {"begin": begin, "end": end} if end else begin


def agenda_lines(former: Former, agenda: list[Any]) -> list[str]:
    """Added, removed and reworded items. Reordering is mentioned only if nothing else changed."""
    if former.agenda is None:
        return []
    now = kept(agenda)
    before, after = {row[0]: row for row in former.agenda}, {row[0]: row for row in now}
    relinked = {item.pk for item in agenda if any(link_changes(former, one) for one in item.proposals)}
    relinked |= {item.pk for item in agenda if have_drafts_changed(former, item)}
    changed = [row for row in now if row[0] in before and (row != before[row[0]] or row[0] in relinked)]
    named = [
        (_("Added to the agenda: %(item)s"), [row for row in now if row[0] not in before]),
        (_("Agenda item changed: %(item)s"), changed),
        (_("Removed from the agenda: %(item)s"), [row for row in former.agenda if row[0] not in after]),
    ]
    lines = [words % {"item": in_language(row[1], row[2])} for words, rows in named for row in rows]
    return lines or ([_("The order of agenda items.")] if list(before) != list(after) else [])
