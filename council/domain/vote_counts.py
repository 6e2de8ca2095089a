"""Whether a proposal's votes are possible, and what they decide."""

from copy import copy

from django.core.exceptions import ValidationError

from core.governance import gettext as _
from council.domain.electorate import Elector, Quorum, read_roll_call
from council.models import Decision, Meeting, Vote
from persian.numbers import number

FOR = Decision.ChairVote.FOR


def require_majority(decision: Decision, quorum: Quorum) -> None:
    """More than the rule's share of the votes cast, if they were counted; at a tie the chair's own vote decides."""
    if decision.by_consensus or decision.by_majority:
        return
    votes = [decision.votes_for or 0, decision.votes_against or 0, decision.votes_abstain or 0]
    if not any(votes):
        raise ValidationError(_("Enter the votes, or mark the decision as taken by consensus or by a majority."))
    require_voters(decision, quorum)
    if is_majority(votes[0], votes[1], quorum, decision.chair_vote):
        return
    counts = {"for": number(votes[0]), "against": number(votes[1])}
    if not chair_decides(votes[0], votes[1], quorum):
        raise ValidationError(_("There is no majority: %(for)s for, %(against)s against.") % counts, code="majority")
    if decision.chair_vote:
        text = _("%(for)s for, %(against)s against, and the chair voted against. Record the proposal as rejected.")
        raise ValidationError(text % counts, code="majority")
    text = _("%(for)s for, %(against)s against. The chair has the casting vote in a tie. Enter how the chair voted.")
    raise ValidationError(text % counts, code="chair")


def require_voters(decision: Decision, quorum: Quorum) -> None:
    """No more votes than people who could cast them."""
    votes = [decision.votes_for or 0, decision.votes_against or 0, decision.votes_abstain or 0]
    if sum(votes) > quorum.voters:
        text = _("%(votes)s votes were counted, but only %(present)s voting members are present.")
        if any(elector.has_interest for elector in quorum.electors):
            text = _(
                "%(votes)s votes were counted, but only %(present)s of those present can vote. Members who declared "
                "an interest in the item cannot vote."
            )
        raise ValidationError(text % {"votes": number(sum(votes)), "present": number(quorum.voters)})


def chair_vote(decision: Decision, quorum: Quorum, by_name: dict[Elector, str]) -> str | None:
    """How the chair voted where that decides: by name, else as the secretary says. None without a tie, or unsaid."""
    if decision.by_consensus or not chair_decides(decision.votes_for or 0, decision.votes_against or 0, quorum):
        return None
    if not by_name:
        return decision.chair_vote
    own = next((choice for elector, choice in by_name.items() if elector.is_chair), None)
    return own if own in Decision.ChairVote.values else None


def named_votes(decision: Decision, quorum: Quorum) -> dict[Elector, str]:
    """The votes by name, by elector; where there are any, the counts are theirs. Raises ValidationError.

    Whoever is named must have a vote and be there. A person with two seats votes once.
    """
    votes = {vote.seat_id: vote for vote in decision.votes.select_related("seat")}
    decision.require_one_method(has_names=bool(votes))
    if not votes:
        return {}
    if decision.by_consensus:
        raise ValidationError(_("Enter the votes or tick “by consensus”, but not both."))
    by_name = {}
    for elector in quorum.electors:
        own = [votes.pop(seat.pk).choice for seat in elector.seats if seat.pk in votes]
        if own and not elector.is_present:
            raise ValidationError(_("%(person)s is not present and cannot vote.") % {"person": elector.listed_name})
        if own and elector.has_interest:
            text = _("%(person)s declared an interest in this item and cannot vote on it.")
            raise ValidationError(text % {"person": elector.listed_name})
        if len(set(own)) > 1:
            raise ValidationError(
                _("%(person)s holds two seats but can vote only once.") % {"person": elector.listed_name}
            )
        if own:
            by_name[elector] = own[0]
    if votes:
        person = next(iter(votes.values())).seat.listed_name
        raise ValidationError(_("%(person)s is not entitled to vote.") % {"person": person})
    choices = list(by_name.values())
    decision.votes_for, decision.votes_against, decision.votes_abstain = map(choices.count, Vote.Choice.values)
    return by_name


def is_majority(votes_for: int, votes_against: int, quorum: Quorum, chair_vote: str | None = None) -> bool:
    """Whether more than the rule's share of the votes cast is for it; ``chair_vote``: how the chair decides a tie."""
    if chair_vote == FOR and chair_decides(votes_for, votes_against, quorum):
        return True
    return quorum.rule is not None and votes_for > quorum.rule.majority * (votes_for + votes_against)


def chair_decides(votes_for: int, votes_against: int, quorum: Quorum) -> bool:
    """Whether the votes are equal and one more, which the rule gives to a chair who is there, makes the majority."""
    if not (quorum.rule and quorum.rule.chair_casting_vote and quorum.chair_is_present):
        return False
    is_tie = bool(votes_for) and votes_for == votes_against
    return (
        is_tie and not is_majority(votes_for, votes_against, quorum) and is_majority(votes_for + 1, votes_for, quorum)
    )


def require_possible_count(decision: Decision, quorum: Quorum) -> None:
    """For a proposal that was not adopted: the minutes print its votes too."""
    counted = copy(decision)
    if decision.votes.exists():
        named_votes(counted, quorum)
    require_voters(counted, quorum)
    if decision.state == Decision.State.REJECTED and not decision.reason:
        require_regular_rejection(counted, quorum)


def require_regular_rejection(decision: Decision, quorum: Quorum) -> None:
    """An irregular rejection may have happened, so it is not refused if the minutes give a reason."""
    if quorum.rule is None:
        return
    if not quorum.is_met:
        text = _(
            "There is no quorum. Check the attendance, then defer the proposal or issue a second call. If it was "
            "rejected all the same, give a reason for the minutes."
        )
        raise ValidationError(text, code="quorum")
    votes_for = decision.votes_for or 0
    votes_against = decision.votes_against or 0
    if is_majority(votes_for, votes_against, quorum):
        text = _(
            "%(for)s for and %(against)s against is a majority for the proposal. Check the votes. If it was rejected "
            "all the same, give a reason for the minutes."
        )
        raise ValidationError(text % {"for": number(votes_for), "against": number(votes_against)}, code="majority")


def require_possible_counts(meeting: Meeting) -> None:
    """Before the minutes are final, because attendance may have changed since a proposal was settled.

    Not for an item that has moved on: its proposals cannot be reopened, so the minutes could never be finalised.
    """
    rows = Decision.objects.filter(agenda_item__meeting=meeting, agenda_item__carried_to=None)
    decisions = list(rows.exclude(state=Decision.State.ADOPTED).select_related("agenda_item").order_by("pk"))
    if not decisions or meeting.source_id:
        return
    roll_call = read_roll_call(meeting)
    for decision in decisions:
        try:
            require_possible_count(decision, roll_call.quorum(decision.taken_at, decision.agenda_item_id))
        except ValidationError as refusal:
            text = _("“%(item)s”: %(problem)s Correct the attendance, or choose “Propose again” and record it again.")
            words = {"item": decision.agenda_item.shown_title, "problem": refusal.messages[0]}
            raise ValidationError(text % words, code="count") from refusal
