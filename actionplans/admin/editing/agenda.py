"""The choice of where a proposal about an approved plan goes: a meeting, a new one, or a vote by correspondence."""

import datetime as dt
from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from accounts.models import User
from actionplans.admin.editing.workspace import first_day, last_day, open_meetings
from actionplans.forms import STOPS_A_PLAN, editable_proposals
from actionplans.forms.deferred_form import DeferredChangesForm
from actionplans.models import ActionPlan
from core.governance import gettext_lazy as _
from council.models import Decision, MailRule, Meeting
from council.services import add_meeting, add_proposal, lock, propose_by_mail
from persian.digits import sent_number
from persian.forms import JalaliDateField
from persian.jalali import format_day, today

NEW_MEETING = "new"
BY_MAIL = "mail"
NOTICE = dt.timedelta(days=14)  # how far ahead a new meeting is suggested


class AgendaForm(DeferredChangesForm):
    plan: ActionPlan
    hides_optional = True

    def add_agenda_fields(self, user: User, decision: str) -> None:
        """The first choice is the default: the ``decision`` that the user came from, its meeting, or the next one."""
        first, last = first_day(self.plan), last_day(self.plan)
        asked = editable_proposals().filter(pk=sent_number(decision)).select_related("agenda_item__meeting__year")
        choices: list[tuple[str, Any]] = [
            (f"decision-{one.pk}", f"{one.agenda_item.meeting} · {one.agenda_item}")
            for one in asked
            if first <= one.decided_on <= last and self.can_join(one)
        ]
        meetings = {
            (f"meeting-{one.pk}", f"{one} · {format_day(one.held_on)}"): one for one in open_meetings(self.plan)
        }
        choices += [choice for choice, meeting in meetings.items() if meeting.held_on >= today()]
        if first <= last and user.has_perm("council.add_meeting"):
            choices.append((NEW_MEETING, _("A new meeting…")))
            day = max(first, min(today() + NOTICE, last)) if today() <= last else None
            self.fields["held_on"] = JalaliDateField(label=_("Date of the new meeting"), required=False, initial=day)
        if first <= today() <= last and MailRule.objects.in_force(today()):
            choices.append((BY_MAIL, _("A vote by correspondence")))
        choices += [choice for choice, meeting in reversed(meetings.items()) if meeting.held_on < today()]
        own = [key for one in asked for key in (f"decision-{one.pk}", f"meeting-{one.agenda_item.meeting_id}")]
        if last < today():
            choices.sort(key=lambda choice: choice[0] == NEW_MEETING)
        choices.sort(key=lambda choice: choice[0] not in own)
        self.fields["agenda"] = forms.ChoiceField(
            label=_("Add to the agenda of"),
            choices=choices,
            help_text=_("The decision is drafted for you."),
            error_messages={"invalid_choice": _("That meeting is closed to new proposals. Choose another one.")},
        )

    def can_join(self, decision: Decision) -> bool:
        return not Decision.objects.filter(STOPS_A_PLAN, pk=decision.pk).exists()

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        if cleaned.get("agenda") == NEW_MEETING and "held_on" not in self.errors:
            first, last = first_day(self.plan), last_day(self.plan)
            if not cleaned["held_on"] or not first <= cleaned["held_on"] <= last:
                days = {"first": format_day(first), "last": format_day(last)}
                self.add_error("held_on", _("Choose a date from %(first)s to %(last)s.") % days)
        return cleaned

    def decision(self, texts: dict[str, str]) -> Decision:
        """The chosen proposal, or a new one with these texts and its agenda item; its meeting is locked."""
        where, _dash, key = self.cleaned_data["agenda"].partition("-")
        if where == "decision":
            return locked_decision(int(key))
        if where == BY_MAIL:
            return propose_by_mail(**texts)
        is_new = where == NEW_MEETING
        meeting = add_meeting(held_on=self.cleaned_data["held_on"]) if is_new else Meeting.objects.get(pk=key)
        return add_proposal(meeting=meeting, **texts)


def locked_decision(pk: int) -> Decision:
    found = Decision.objects.filter(pk=pk).first()
    if found is None:
        raise ValidationError(_("The council is no longer deciding on this proposal."))
    decision: Decision = lock(found)[1]
    return decision
