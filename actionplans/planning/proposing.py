"""Plans on their way to the council: to a proposal that is there, to a new one, or to a new meeting."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpResponse
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans import services
from actionplans.forms import decision_label, offered_decisions
from actionplans.models import ActionPlan
from actionplans.planning.asking import open_points
from council.models import Decision, Meeting, ProgramYear
from council.proposal_links import back_to_proposal
from council.services import add_meeting, add_proposal
from persian.digits import localised
from persian.forms import JalaliDateField
from persian.jalali import format_day, today


class ProposalForm(forms.Form):
    """Which plans go to which proposed decision. ``asks``: what approval would still ask, told once before it is done.

    ``may_table``: whether this person may also write a new proposal.
    """

    decision = forms.ModelChoiceField(
        Decision.objects.none(),
        label=gettext_lazy("decision"),
        required=False,
        empty_label=gettext_lazy("a new proposal"),
    )
    meeting = forms.ModelChoiceField(
        Meeting.objects.none(),
        label=gettext_lazy("Meeting for the new proposal"),
        required=False,
        empty_label=gettext_lazy("a new meeting"),
    )
    held_on = JalaliDateField(label=gettext_lazy("Date of the new meeting"), required=False)
    plans = forms.ModelMultipleChoiceField(
        ActionPlan.objects.none(), label=gettext_lazy("Plans"), widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args: Any, year: ProgramYear, may_table: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.year = year
        self.asks: list[str] = []
        decisions: Any = self.fields["decision"]
        decisions.queryset = offered_decisions(year, with_year_before=year.state == ProgramYear.State.PLANNING)
        decisions.label_from_instance = decision_label
        plans: Any = self.fields["plans"]
        plans.queryset = year.plans.proposable().order_by("number")
        if not may_table:
            decisions.required, decisions.empty_label = True, "---------"
            del self.fields["meeting"], self.fields["held_on"]
            return
        meetings: Any = self.fields["meeting"]
        meetings.queryset = open_meetings(year)
        meetings.label_from_instance = lambda meeting: f"{meeting} · {format_day(meeting.held_on)}"
        self.fields["held_on"].required = not (decisions.queryset or meetings.queryset)
        if not self.initial.get("decision"):
            self.initial["meeting"] = meetings.queryset.filter(held_on__gte=today()).order_by("held_on").first()

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        is_placed = cleaned.get("decision") or cleaned.get("meeting") or cleaned.get("held_on")
        if not is_placed and "held_on" in self.fields and "held_on" not in self.errors:
            self.add_error("held_on", _("Choose a proposal or a meeting, or enter a date for a new meeting."))
        if cleaned.get("held_on") and cleaned["held_on"] > self.year.end:
            text = _(
                "Plans for %(year)s must be approved by the last day of that year, %(day)s. Choose an earlier meeting."
            )
            self.add_error("held_on", text % {"year": localised(self.year.year), "day": format_day(self.year.end)})
        if not self.errors and "anyway" not in self.data:
            self.asks = open_points(self.year, list(cleaned["plans"]))
            if self.asks:
                raise ValidationError(self.asks)
        return cleaned

    @transaction.atomic
    def propose(self, by: Any) -> Decision:
        """Gives the decision that takes the plans. Raises ValidationError."""
        said = self.cleaned_data
        decision = said["decision"] or new_proposal(self.year, len(said["plans"]), said.get("meeting"), said["held_on"])
        services.propose_plans(decision=decision, plans=said["plans"], by=by)
        return decision


def open_meetings(year: ProgramYear) -> Any:
    """Of the year and the one before it: a year's plans are mostly decided before it begins."""
    meetings = Meeting.objects.filter(year__year__in=[year.year - 1, year.year], state__in=Meeting.OPEN)
    return meetings.select_related("year").order_by("-held_on")


def new_proposal(year: ProgramYear, count: int, meeting: Meeting | None, held_on: Any) -> Decision:
    """Its words stand in the minutes, which are read in both languages."""
    texts = {}
    for language, column in (("fa", ""), ("en", "_en")):
        with translation.override(language):
            words = {"year": localised(year.year), "count": localised(count)}
            texts[f"title{column}"] = _("Approval of the action plans for %(year)s") % words
            texts[f"text{column}"] = _("The %(count)s action plans for %(year)s are approved.") % words
    return add_proposal(meeting=meeting or add_meeting(held_on=held_on), **texts)


def back_to_meeting(decision: Any) -> HttpResponse:
    return back_to_proposal(decision)
