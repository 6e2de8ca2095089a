"""The confirmation page that undoes the latest step on an idea."""

from typing import Any, NamedTuple

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import signed_in_user
from core.admin.confirmation import ReasonForm, confirm_step
from core.admin.pages import for_who_may
from core.governance import gettext
from ideas.models import Idea
from ideas.services.undoing import require_undoable, undo_step

SCREEN = "ideas.screen_idea"


class Undo(NamedTuple):
    title: Any
    consequence: Any
    permission: str = SCREEN


REOPEN = Undo(_("Reopen the idea"), _("The idea continues from where it was declined. Its scores stay."))
UNDO: dict[str, Undo] = {
    Idea.State.REJECTED: REOPEN,
    Idea.State.ASKED: Undo(
        _("Continue without an answer"), _("The question is withdrawn, and the idea awaits screening again.")
    ),
    Idea.State.SCREENED: Undo(
        _("Return to screening"), _("Scoring stops. Scores already given stay, and count if the idea passes again.")
    ),
    Idea.State.CONVERTED: Undo(
        _("Unlink from the plan"),
        _("The idea can be turned into another plan. The draft stays until you remove it."),
        "ideas.convert_idea",
    ),
}


class UndoForm(ReasonForm):
    state = forms.ChoiceField(choices=Idea.State.choices, widget=forms.HiddenInput)


@for_who_may(SCREEN)
def undo_page(request: HttpRequest, pk: int) -> HttpResponse:
    idea = get_object_or_404(Idea, pk=pk)
    state = request.POST.get("state", idea.state)
    undo = UNDO.get(state, REOPEN)
    if not request.user.has_perm(undo.permission):
        raise PermissionDenied

    consequence = undo.consequence
    if undo is REOPEN and idea.decision_id:
        consequence = gettext("The council’s decision and the scores stay. Only a new decision can adopt the idea.")

    def perform(**typed: str) -> None:
        if outcome := undo_step(idea=idea, by=signed_in_user(request), **typed):
            outcome.report(request)

    return confirm_step(
        request,
        model=Idea,
        title=undo.title,
        subject=idea,
        consequences=[consequence],
        form_class=UndoForm,
        initial={"state": state},
        check=lambda: require_undoable(idea, signed_in_user(request), state),
        perform=perform,
        back=reverse("admin:ideas_idea_change", args=[pk]),
        done=_("Saved."),
    )
