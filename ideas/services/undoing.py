"""Undoing the latest step that staff took on an idea. Scores and the council's decisions stay."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse

from accounts.models import User
from actionplans.models import ActionPlan
from core.governance import gettext as _
from core.refusals import BlockedError, require_reason
from filing.services import move_row
from ideas.models import Idea
from ideas.notifications.letters import outcome_of, tell_submitter
from ideas.services.conflicts import refuse_handling
from ideas.services.scoring import release_scorer
from ideas.services.states import lock_idea
from post.outcome import Outcome

State = Idea.State
UNDOABLE = (State.ASKED, State.SCREENED, State.REJECTED, State.CONVERTED)


def require_undoable(idea: Idea, by: User, state: str) -> None:
    """``state``: the one that the user saw."""
    if idea.state != state or state not in UNDOABLE:
        text = _("The idea is now “%(state)s”, so there is no such step to undo.")
        raise ValidationError(text % {"state": idea.get_state_display()}, code="wrong_state")
    if state != State.CONVERTED:
        refuse_handling(idea, by)
    if idea.plan and idea.plan.state != ActionPlan.State.DRAFT:
        url = reverse("admin:actionplans_actionplan_change", args=[idea.plan_id])
        raise BlockedError(_("“%(plan)s” is no longer a draft.") % {"plan": idea.plan}, url=url, code="approved")


@transaction.atomic
def undo_step(*, idea: Idea, state: str, by: User, why: str) -> Outcome | None:
    """Return an idea from ``state`` to where it was before. None if the submitter was not told of that step."""
    idea = lock_idea(idea)
    require_undoable(idea, by, state)
    require_reason(why)
    if state == State.CONVERTED:
        move_row(idea, State.ADOPTED, by=by, why=why, plan=None, activity=None, converted_at=None)
        return None
    if state == State.SCREENED:
        for score in idea.scores.waiting():
            release_scorer(score, by=by)
        move_row(idea, State.SUBMITTED, by=by, why=why, screened_at=None)
        return None
    question = idea.question if idea.answer else ""
    fields = {"question": question, "reason": "", "decided_at": None}
    if idea.decision_id:  # the decision stays on record, and only a new one can adopt the idea
        move_row(idea, idea.state_off_agenda, by=by, why=why, decision=None, agenda_item=None, **fields)
    else:
        move_row(idea, _state_before(idea), by=by, why=why, **fields)
    occasion = "question_withdrawn" if state == State.ASKED else "reconsidered"
    tell_submitter(idea, occasion)
    outcome: Outcome = outcome_of(idea, occasion)
    return outcome


def _state_before(idea: Idea) -> str:
    if idea.agenda_item_id:
        return State.SHORTLISTED
    return idea.state_off_agenda if idea.screened_at or idea.is_revealed else State.SUBMITTED
