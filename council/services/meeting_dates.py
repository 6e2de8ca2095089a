"""Correcting the date of a meeting that was held, with everything that follows from it."""

import copy
import datetime as dt
from collections.abc import Iterator
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from accounts.models import User
from core.governance import gettext as _
from core.refusals import require_reason
from council.domain.electorate import Quorum, quorum_of
from council.models import Attendance, Decision, Meeting, Seat
from council.registries import redating
from council.services.locks import hold_meeting
from council.services.meeting_years import delete_emptied_year
from council.services.tabling import hold_year_of, next_number
from filing.corrections import CORRECTED, write
from filing.services import record_change
from persian.direction import reference
from persian.jalali import format_day, today
from persian.numbers import number
from persian.text import normalise

State = Meeting.State


@transaction.atomic
def correct_meeting_date(*, meeting: Meeting, held_on: dt.date, reason: str, by: User) -> list[str]:
    """Give a held or published meeting its right date, and return what follows from that, a sentence each.

    Raises ValidationError, also if a decision that can still be revoked would be left without its quorum.
    """
    meeting = hold_meeting(meeting)
    reason = normalise(reason)
    require_correctable(meeting)
    require_possible(meeting, held_on)
    require_reason(reason, _("Give a reason for the correction."), field="reason")
    old = meeting.held_on
    if meeting.state == State.PUBLISHED:
        write(meeting, "held_on", held_on, reason, by)
    else:
        why = f"held_on: {old} → {held_on}. {reason}"
        record_change(meeting, by=by, old=meeting.state, new=CORRECTED, why=why)
    meeting.held_on = held_on
    lines = follow_date(meeting, old, reason, by)
    delete_emptied_year(old, by=by)
    return lines


def follow_date(meeting: Meeting, old: dt.date, reason: str, by: User) -> list[str]:
    """Save the locked meeting's new date and update what follows from it. Returns a sentence for each consequence."""
    earlier = copy.copy(meeting)
    earlier.held_on = old
    before = quorum_of(earlier)
    seats_before = set(Seat.objects.in_force(old))
    decisions = Decision.objects.adopted().filter(agenda_item__meeting=meeting).select_related("agenda_item")
    had_quorum = [decision for decision in decisions.order_by("pk") if has_quorum(earlier, decision)]
    lines = list(move_to_its_year(meeting))
    meeting.row_version += 1
    meeting.save(update_fields=["held_on", "year", "number", "row_version"])
    lines += date_decisions(meeting, reason, by)
    after = quorum_of(meeting)
    lines += [*seat_changes(meeting, seats_before), *quorum_changes(before, after)]
    lines += lost_quorums(meeting, had_quorum)
    if decisions and (before.rule != after.rule or people(before) != people(after)):
        lines.append(_("Adopted decisions keep the rule and the list of voters that were recorded with them."))
    return lines


def preview_meeting_date(**arguments: Any) -> list[str]:
    """What ``correct_meeting_date`` would do. Nothing is saved."""
    with transaction.atomic():
        lines = correct_meeting_date(**arguments)
        transaction.set_rollback(True)
    return lines


def require_correctable(meeting: Meeting) -> None:
    if meeting.source_id:
        raise ValidationError(_("This meeting was reported by a source and must stay as reported."), code="reported")
    if meeting.state == State.CONFIRMED:
        text = _("The minutes have been finalised. Reopen them on the meeting’s page, then correct the date.")
        raise ValidationError(text, code="confirmed")
    if meeting.state not in (State.HELD, State.PUBLISHED):
        raise ValidationError(_("This meeting has not been held. Change its date on the meeting form."), code="open")


def require_possible(meeting: Meeting, day: dt.date) -> None:
    if day == meeting.held_on:
        raise ValidationError({"held_on": _("The meeting already has this date.")})
    if day > today():
        raise ValidationError({"held_on": _("The meeting date is in the future.")})
    if meeting.next_on and meeting.next_on <= day:
        text = _("The minutes set the next meeting for %(day)s. Correct that date first.")
        raise ValidationError({"held_on": text % {"day": format_day(meeting.next_on)}})


def move_to_its_year(meeting: Meeting) -> Iterator[str]:
    """A meeting changes its year, and with it its number, only while nothing public carries that number."""
    if meeting.year.start <= meeting.held_on <= meeting.year.end:
        return
    if meeting.state == State.PUBLISHED:
        raise ValidationError({"held_on": _("A published meeting must stay in the year shown in its number.")})
    if Decision.objects.filter(agenda_item__meeting=meeting, number__isnull=False).exists():
        text = _(
            "This date is in another year, and the numbers of the meeting's decisions cannot change. Revoke the "
            "decisions, then enter a new meeting with the right date and record them there."
        )
        raise ValidationError({"held_on": text})
    meeting.year = hold_year_of(meeting.held_on)
    meeting.number = next_number(meeting.year)
    yield _("The meeting moves to another year and becomes: %(meeting)s.") % {"meeting": meeting}


def date_decisions(meeting: Meeting, reason: str, by: User) -> list[str]:
    """Give the meeting's decisions its date through a recorded correction, and let the copies of that date follow."""
    lines = []
    decisions = Decision.objects.select_for_update(of=("self",)).filter(agenda_item__meeting=meeting)
    for decision in decisions.filter(state=Decision.State.ADOPTED).order_by("pk"):
        write(decision, "adopted_on", meeting.held_on, reason, by)
        old = decision.adopted_on
        decision.adopted_on = meeting.held_on
        decision.save(update_fields=["adopted_on"])
        text = _("Decision %(number)s will be dated %(day)s, with a public note about the correction.")
        lines.append(text % {"number": reference(decision.number), "day": format_day(meeting.held_on)})
        if old and decision.is_in_force:
            lines += redating.follow(redating.DateChange(decision, old, meeting.held_on, reason, by))
    return lines


def has_quorum(meeting: Meeting, decision: Decision) -> bool:
    return bool(quorum_of(meeting, at=decision.taken_at, item=decision.agenda_item).is_met)


def people(quorum: Quorum) -> set[Seat]:
    return {seat for elector in quorum.electors for seat in elector.seats}


def seat_changes(meeting: Meeting, before: set[Seat]) -> Iterator[str]:
    after = set(Seat.objects.in_force(meeting.held_on))
    for seat in sorted(before ^ after, key=lambda seat: seat.pk):
        if seat in after:
            yield _("%(person)s held a seat on the new date, but not on the old one.") % {"person": seat.listed_name}
        else:
            yield _("%(person)s did not hold a seat on the new date.") % {"person": seat.listed_name}
    if meeting.is_open:
        meeting.attendances.filter(seat__in=before - after, status=Attendance.Status.UNRECORDED).delete()


def quorum_changes(before: Quorum, after: Quorum) -> Iterator[str]:
    if after.rule is None:
        yield _("No voting rule was in force on the new date.")
        return
    if after.rule != before.rule:
        yield _("The voting rule dated %(day)s applies on the new date.") % {"day": format_day(after.rule.valid_from)}
    text = _("On the new date %(present)s of %(all)s voting members count as present; the quorum is %(needed)s.")
    counts = {"present": after.present, "all": len(after.electors), "needed": after.needed}
    yield text % {name: number(count) for name, count in counts.items()}


def lost_quorums(meeting: Meeting, decisions: list[Decision]) -> list[str]:
    """Before publication such a decision is revoked first; afterwards only the council can replace it."""
    lost = [reference(decision.number) for decision in decisions if not has_quorum(meeting, decision)]
    if not lost:
        return []
    numbers = {"numbers": _(", ").join(lost)}
    if meeting.state == State.PUBLISHED:
        text = _("On the new date these decisions had no quorum: %(numbers)s. Put them to the council again.")
        return [text % numbers]
    text = _(
        "On the new date these decisions had no quorum: %(numbers)s. Check the seats, the rule and the attendance, or "
        "revoke the decisions first."
    )
    raise ValidationError(text % numbers, code="quorum")
