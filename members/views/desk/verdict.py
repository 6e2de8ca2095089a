"""The optional questions of the members' verdict: in a firm's survey form, and behind a personal link."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext_lazy as _

from accounts.domain.links import OpenedLink
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from members.domain.surveys.verdict import Answer, Question
from members.domain.surveys.verdict_links import VERDICT_LINK
from members.models import Firm, ReturnRound, VerdictBallot
from members.services.returns import require_member
from members.services.verdict import ballot_of, record_verdict

NO_ANSWER = "none"


class VerdictForm(forms.Form):
    """Asks the questions that are not counted yet. Staff never fill it in for a firm: they would learn the answers."""

    prefix = "verdict"

    def __init__(self, data: Any, ballot: VerdictBallot) -> None:
        super().__init__(data, initial=ballot.pending)
        self.has_counted_answers = bool(ballot.counted)
        for key, statement in Question.choices:
            if key not in ballot.counted:
                choices = [*Answer.choices, (NO_ANSWER, _("No answer"))]
                self.fields[key] = forms.ChoiceField(
                    label=statement, choices=choices, required=False, widget=forms.RadioSelect
                )

    def answers(self) -> dict[str, str]:
        return {key: "" if answer == NO_ANSWER else answer for key, answer in self.cleaned_data.items() if answer}


@read_or_write
@link_view(VERDICT_LINK)
def give_verdict(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """Earlier answers are never shown: staff can change the address that such a link is sent to."""
    firm = link.subject.firm
    survey = link.subject.survey
    form = VerdictForm(request.POST if request.method == "POST" else None, ballot_of(firm, survey))
    form.initial = {}
    closed = why_closed(firm, survey)
    if not closed and form.is_valid():
        if answers := form.answers():
            record_verdict(firm=firm, return_round=survey, answers=answers)
            messages.success(request, _("Thank you. Your answers were saved."))
        else:
            messages.info(request, _("Nothing was changed."))
        return redirect(request.path)
    context = {"room": "members", "firm": firm, "survey": survey, "verdict": form, "closed": closed}
    return render(request, "members/verdict.html", context, status=REFUSED if form.is_bound else 200)


def why_closed(firm: Firm, survey: ReturnRound) -> str:
    if not survey.is_open:
        return str(_("The survey has closed and no longer accepts answers."))
    try:
        require_member(firm, survey.year)
    except forms.ValidationError as refusal:
        return refusal.messages[0]
    return ""
