"""Correctable council values: a meeting's date, times and place, and typos in a decision.

Only a later decision can change a decision's meaning.
"""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Decision, Meeting
from council.services import meeting_dates
from council.services.locks import hold_meeting, lock
from council.services.words import follow_correction
from filing.corrections import Correctable
from filing.models import ValueCorrection
from persian.jalali import today


def meeting_kind() -> Correctable:
    return Correctable(
        model=Meeting,
        fields=["held_on", "starts_at", "ended_at", "ends_at", "place", "next_on", "next_place"],
        permission="council.add_correction",
        hold=lambda pk: hold_meeting(Meeting(pk=pk)),
        refuse=refuse_meeting,
        follow=date_decisions,
        page=lambda meeting: reverse("admin:council_meeting_papers", args=[meeting.pk]),
    )


def decision_kind() -> Correctable:
    return Correctable(
        model=Decision,
        fields=["text", "text_en"],
        permission="council.add_correction",
        hold=lambda pk: lock(Decision(pk=pk))[1],
        refuse=refuse_decision,
        follow=follow_correction,
        page=lambda decision: reverse("admin:council_decision_change", args=[decision.pk]),
    )


def refuse_meeting(meeting: Meeting) -> None:
    if meeting.source_id:
        raise ValidationError(_("This meeting was reported by a source and must stay as reported."), code="reported")
    if meeting.state != Meeting.State.PUBLISHED:
        text = _(
            "The minutes have not been published yet. Use “Correct the date” on the meeting form to change the date, "
            "and the editor for everything else."
        )
        raise ValidationError(text, code="open")


def refuse_decision(decision: Decision) -> None:
    if not decision.is_in_force:
        raise ValidationError(
            _("Only an adopted decision that is still in force can be corrected."), code="not adopted"
        )
    if decision.source_id:
        raise ValidationError(_("This decision was reported by a source and must stay as reported."), code="reported")


def date_decisions(meeting: Any, correction: ValueCorrection, by: User) -> list[str]:
    """What follows from a corrected date, a sentence each. Raises ValidationError for a date it cannot have had."""
    if correction.field != "held_on":
        return []
    if meeting.held_on > today():
        raise ValidationError({"held_on": _("The meeting date is in the future.")})
    return meeting_dates.follow_date(meeting, dt.date.fromisoformat(correction.former), correction.reason, by)
