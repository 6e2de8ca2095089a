"""An idea's way from state to state: under lock, with its line in the book."""

from core.refusals import require_reason
from filing.services import move_row, require_step
from ideas.models import Idea


def lock_idea(idea):
    """The idea's row as it stands now, held until the transaction ends."""
    rows = Idea.objects.select_for_update(of=("self",)).select_related("call", "firm", "user")
    return rows.get(pk=idea.pk)


def move_idea(idea, state, *, by, why="", **fields):
    """Take a locked idea to ``state``. Call it in the transaction that locked it. Raises ValidationError.

    What the submitter wrote or reads is not repeated in the book: it may have to be forgotten.
    """
    require_step(idea, state)
    return move_row(idea, state, by=by, why=why, **fields)


def require_words(text, field, words):
    """Raises ValidationError, at the field, for nothing but spaces."""
    require_reason(text or "", words, field=field)
