"""Screening: an idea passes, is asked about, or is not taken up with a reason that its submitter reads."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from core.governance import gettext as _
from filing.services import require_step
from ideas.models import Idea
from ideas.notifications.letters import tell_submitter
from ideas.services.conflicts import refuse_handling
from ideas.services.scoring import reveal_when_complete
from ideas.services.states import lock_idea, move_idea, require_words

State = Idea.State


@transaction.atomic
def pass_screening(*, idea, by):
    """On to the scorers. Raises ValidationError."""
    idea = lock_idea(idea)
    require_step(idea, State.SCREENED)
    refuse_handling(idea, by)
    move_idea(idea, State.SCREENED, by=by, screened_at=timezone.now())
    reveal_when_complete(idea, by=by)  # it may have scores from before it was returned to screening
    return idea


@transaction.atomic
def ask_submitter(*, idea, by, question):
    """The submitter has the next word, on the tracking page. Raises ValidationError."""
    idea = lock_idea(idea)
    require_step(idea, State.ASKED)
    refuse_handling(idea, by)
    require_words(question, "question", _("Enter your question for the submitter."))
    move_idea(idea, State.ASKED, by=by, question=question, answer="")
    tell_submitter(idea, "asked")
    return idea


@transaction.atomic
def answer_question(*, idea, answer, by=None):
    """The submitter's answer; the idea waits for screening again. Raises ValidationError."""
    idea = lock_idea(idea)
    require_words(answer, "answer", _("Enter your answer."))
    if idea.state != State.ASKED:
        raise ValidationError(_("There is no open question about this idea."), code="wrong_state")
    return move_idea(idea, State.SUBMITTED, by=by, answer=answer)


@transaction.atomic
def reject_idea(*, idea, by, reason):
    """Not taken up: before or after scoring by who screens; once it is before the council only as the council decided.

    The submitter reads the reason; it stands on the idea alone. Raises ValidationError.
    """
    idea = lock_idea(idea)
    require_step(idea, State.REJECTED)
    refuse_handling(idea, by)
    require_words(reason, "reason", _("Enter a reason. The submitter will see it."))
    if idea.state == State.SHORTLISTED and not Idea.objects.turned_down().filter(pk=idea.pk).exists():
        text = _("This idea is with the council for a decision. You can remove it from the shortlist first.")
        raise ValidationError(text, code="council")
    move_idea(idea, State.REJECTED, by=by, reason=reason, decided_at=timezone.now())
    tell_submitter(idea, "rejected")
    return idea
