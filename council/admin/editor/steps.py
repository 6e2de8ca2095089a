"""The steps that a meeting can take next, and what each still needs."""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from council.admin.editor.acts import MAY_MOVE
from council.admin.editor.board import Board
from council.models import AgendaItem, Meeting, Minutes
from persian.jalali import today
from persian.private_numbers import has_mask, mask_within
from post.outcome import NOT_SENT, if_sent_lazy

State = Meeting.State
LABELS = {
    State.CALLED: _("Call the meeting"),
    State.HELD: _("Mark as held"),
    State.CONFIRMED: _("Finalise the minutes"),
    State.PUBLISHED: _("Publish the minutes"),
}
EFFECTS = {
    State.CALLED: if_sent_lazy(_("All seat holders will be sent an invitation."), NOT_SENT),
    State.HELD: _("You can then record decisions. This can be undone."),
    State.CONFIRMED: _("The minutes will be finalised. You can reopen them until they are published."),
    State.PUBLISHED: if_sent_lazy(
        _("The minutes will be permanently public and will be sent to members."),
        _("The minutes will be permanently public."),
    ),
}
NEEDS = {  # the editor's script watches “attendance”, which can be met without loading the page
    "details": _("Enter the start time and the place first."),
    "agenda": _("Add an agenda item first."),
    "decisions": _("Adopt, reject, defer or withdraw every proposed decision first."),
    "attendance": _("Record everyone’s attendance first."),
}


@dataclass(frozen=True)
class Step:
    """``needs``: a key of ``NEEDS``, or empty when the step can be taken."""

    state: str
    label: Any
    effect: Any
    needs: str
    warning: str = ""

    @property
    def reason(self) -> Any:
        return NEEDS.get(self.needs, "")


def may_take(meeting: Meeting, state: State, user: User) -> bool:
    """Nobody is invited to a day that is over, and a meeting is not held before its day."""
    is_early = state == State.HELD and meeting.held_on > today()
    is_late = state == State.CALLED and meeting.held_on < today()
    is_next = state in Meeting.TRANSITIONS[State(meeting.state)]
    return is_next and not (is_early or is_late) and user.has_perm(MAY_MOVE[state])


def next_steps(board: Board, user: User) -> list[Step]:
    states = [state for state in LABELS if may_take(board.meeting, state, user)]
    return [
        Step(state, LABELS[state], EFFECTS[state], missing_for(board, state), warning_for(board, state))
        for state in states
    ]


def warning_for(board: Board, state: State) -> str:
    if state == State.PUBLISHED:
        return warn_of_finalised_numbers(board)
    if state != State.CONFIRMED:
        return ""
    return " ".join(filter(None, [name_undecided_items(board), explain_masks(board)]))


def shows_mask(board: Board) -> bool:
    texts = [cell.value for cell in board.cells]
    seats = [line.seat for line in board.seats]
    decisions = [one.decision for line in board.items for one in line.decisions]
    return has_mask([texts, seats, decisions])


def explain_masks(board: Board) -> str:
    return str(_("The final minutes will show “[…]” in place of each private number.")) if shows_mask(board) else ""


def warn_of_finalised_numbers(board: Board) -> str:
    """Minutes that an earlier release finalised keep their numbers, although the editor shows masks."""
    minutes = Minutes.objects.filter(meeting=board.meeting).first() if shows_mask(board) else None
    if minutes is None:
        return ""
    parts = [minutes.document[name] for name in ("attendance", "agenda", "action_items")]
    if mask_within(parts) == parts:
        return ""
    return str(_("The final minutes contain a private number. To mask it, reopen them and finalise them again."))


def name_undecided_items(board: Board) -> str:
    """Name the items that were to be decided, but for which the minutes would show no decision."""
    set_aside = (AgendaItem.State.POSTPONED, AgendaItem.State.WITHDRAWN)
    titles = [
        _("“%(title)s”") % {"title": line.item.shown_title}
        for line in board.items
        if line.item.kind == AgendaItem.Kind.DECISION and line.item.state not in set_aside and not line.decisions
    ]
    if not titles:
        return ""
    return _("No decision is recorded for: %(items)s") % {"items": str(_("; ")).join(titles)}


def missing_for(board: Board, state: State) -> str:
    meeting = board.meeting
    if state == State.CALLED:
        if meeting.starts_at is None or not meeting.place:
            return "details"
        return "" if board.items else "agenda"
    if state != State.CONFIRMED:
        return ""
    if board.to_decide:
        return "decisions"
    return "attendance" if board.unrecorded and not meeting.source_id else ""


def stages_of(meeting: Meeting) -> list[tuple[State, bool]]:
    """The states that a meeting passes through, each with whether it is already past."""
    states = [State.CANCELLED] if meeting.state == State.CANCELLED else [State.DRAFT, *LABELS]
    reached = states.index(State(meeting.state))
    return [(state, place < reached) for place, state in enumerate(states)]


def lead_of(board: Board) -> str:
    """The part of the editor that holds the next action, and so the one filled button."""
    if not board.items and board.meeting.is_open:
        return "agenda"
    if board.meeting.state != State.HELD:
        return "stage"
    has_work = board.to_decide or board.waiting
    if board.unrecorded and not board.meeting.source_id and not (board.quorum.is_met and has_work):
        return "attendance"
    if board.to_decide and board.meeting.call == 1 and not board.quorum.is_met:
        return "second call"
    return "item" if has_work else "stage"
