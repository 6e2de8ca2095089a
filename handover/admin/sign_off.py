"""The page that puts the sign-off on a meeting's agenda, with a drafted decision."""

import datetime as dt
from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from actionplans.models.undecided import undecided
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from council.domain.proposal_links import proposal_url
from council.domain.second_calls import lacked_quorum
from council.models import Meeting
from handover.admin.forms import ClosingForm
from handover.domain.standing import missing_of
from handover.models import HandoverClosing
from handover.services.closing import propose_sign_off, require_open, standing_on
from persian.forms import JalaliDateField
from persian.jalali import format_day, today

MAY_PROPOSE = ("handover.propose_closing", "council.add_meeting", "council.add_agendaitem", "council.add_decision")
RECENT = dt.timedelta(days=30)  # an older open meeting is no default, since it would backdate the sign-off


class MeetingField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        return f"{obj} · {format_day(obj.held_on)}"


class SignOffForm(forms.Form):
    hides_optional = True

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        meetings = Meeting.objects.filter(state__in=Meeting.OPEN).select_related("year").order_by("held_on", "pk")
        recent = [one for one in meetings.filter(held_on__gte=today() - RECENT) if not lacked_quorum(one)]
        self.fields["meeting"] = MeetingField(
            meetings,
            label=_("Add to the agenda of"),
            required=False,
            empty_label=_("a new meeting"),
            initial=min(recent, key=lambda meeting: abs(meeting.held_on - today()), default=None),
            error_messages={"invalid_choice": _("That meeting is closed to new proposals. Choose another one.")},
        )
        self.fields["held_on"] = JalaliDateField(label=_("Date of the new meeting"), required=False, initial=today())
        self.fields["exception"] = ClosingForm().fields["exception"]

    def clean(self) -> dict[str, Any]:
        """What is outstanding can still be resolved before a later meeting, so only that needs no exception."""
        cleaned = self.cleaned_data
        if meeting := cleaned.get("meeting"):
            cleaned["held_on"] = meeting.held_on
            self.errors.pop("held_on", None)  # its box is hidden then
        if self.errors:
            return cleaned
        day = cleaned["held_on"]
        if day is None:
            self.add_error("held_on", self.fields["held_on"].error_messages["required"])
        elif day <= today() and not cleaned["exception"] and missing_of(*standing_on(day)):
            self.add_error(
                "exception", _("Requirements are outstanding on that date. Meet them or state an exception.")
            )
        return cleaned


@for_who_may(MAY_PROPOSE)
def sign_off(request: HttpRequest) -> HttpResponse:
    pending = HandoverClosing.objects.filter(undecided()).first()
    if pending and request.method != "POST":
        return redirect(proposal_url(pending.decision))
    return confirm_step(
        request,
        model=HandoverClosing,
        title=_("Propose the sign-off"),
        subject=_("Still outstanding"),
        form_class=SignOffForm,
        check=require_open,
        perform=partial(propose_sign_off, by=signed_in_user(request)),
        done=_("The sign-off is on the agenda. Adopting it needs all requirements met, or a stated exception."),
        success_url=proposal_url,
        back=reverse("admin:handover_overview"),
        context={"help_page": "ending", "missing": missing_of(*standing_on(today()))},
        details="admin/handover/outstanding.html",
        template="admin/handover/sign_off.html",
    )
