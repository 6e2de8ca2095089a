"""What a submitter is told of how the idea stands, with the way to its page."""

from core.governance import gettext_lazy
from council.domain.addresses import absolute_lazy
from ideas.domain.links import submitters, token_for
from ideas.notifications.message_kinds import PROGRESS, SCORER_RELEASED
from post.models import Message
from post.outcome import Outcome, best_address, can_reach
from post.services import send_letter

SUBJECTS = {
    "submitted": gettext_lazy("We received your idea: %(idea)s"),
    "asked": gettext_lazy("A question about your idea: %(idea)s"),
    "rejected": gettext_lazy("Your idea was not accepted: %(idea)s"),
    "reopened": gettext_lazy("The decision on your idea was revoked: %(idea)s"),
    "reconsidered": gettext_lazy("Your idea is being considered again: %(idea)s"),
    "question_withdrawn": gettext_lazy("You no longer need to answer our question: %(idea)s"),
    "adopted": gettext_lazy("The council adopted your idea: %(idea)s"),
}


def tell_submitter(idea, occasion):
    """One message to the person, or to each who acts for the firm now; none to who was removed. Gives how many.

    Each carries its recipient's own link. The version is part of the key, so that no step is told twice.
    """
    people = submitters(idea)
    for place, person in enumerate(people):
        send_letter(
            person.address,
            "ideas/email/state",
            {"occasion": occasion, "idea": idea, "url": absolute_lazy("ideas:track", token_for(idea, person))},
            subject=SUBJECTS[occasion],
            language=person.user.language if idea.firm_id and person.user else idea.language,
            key=f"{key_prefix(idea, occasion)}{place}",
            at_once=occasion == "submitted",
            kind=PROGRESS,
            about=idea,
            facts={"occasion": occasion},
            owner=person.user,
        )
    return len(people)


def tell_released_scorer(score):
    user = score.scorer
    if user.is_active and not user.is_sample:
        send_letter(
            best_address([user.email, user.mobile]),
            "members/email/withdrawn",
            {"idea": score.idea},
            subject=gettext_lazy("You no longer need to score the idea “%(idea)s”"),
            language=user.language,
            key=f"scorer-released/{score.pk}",
            kind=SCORER_RELEASED,
            about=score.idea,
            owner=user,
        )


def key_prefix(idea, occasion):
    return f"idea/{idea.pk}/{occasion}/{idea.row_version}/"


def outcome_of(idea, occasion):
    """What was queued for the idea's latest step, and can be delivered."""
    rows = Message.objects.about(idea).filter(key__startswith=key_prefix(idea, occasion))
    queued = sum(map(can_reach, rows.values_list("to", flat=True)))
    return Outcome(queued, unreachable=() if queued else (str(idea.firm or gettext_lazy("the submitter")),))
