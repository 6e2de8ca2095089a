"""The kinds of message about ideas. All are private: they carry a key to the idea."""

from django.utils.translation import gettext_lazy as _

from ideas.domain.links import find_idea, submitters
from ideas.models import Idea, IdeaScore
from post import kinds
from post.models import Message

State = Idea.State
TRUE_WHILE = {
    "asked": {State.ASKED},
    "adopted": {State.ADOPTED, State.CONVERTED},
    "rejected": {State.REJECTED},
    "reopened": {State.SHORTLISTED, State.SCORED, State.SCREENED},
    "reconsidered": set(State) - {State.REJECTED},
    "question_withdrawn": set(State) - {State.ASKED},
}


def is_still_true(message: Message) -> bool:
    """The idea is still where the message says, and the recipient still speaks for it."""
    idea = find_idea(str(message.about_id))
    if idea is None or idea.state not in TRUE_WHILE.get(message.facts["occasion"], State.values):
        return False
    return goes_to_a_submitter(message, idea)


def legacy_goes_to_a_submitter(message: Message) -> bool:
    idea = find_idea(message.key.split("/")[1])
    return idea is not None and goes_to_a_submitter(message, idea)


def goes_to_a_submitter(message: Message, idea: Idea) -> bool:
    return any(
        person.address == message.to or (person.user and person.user == message.owner) for person in submitters(idea)
    )


def is_not_asked_again(message: Message) -> bool:
    return not IdeaScore.objects.filter(idea=message.about_id, scorer=message.owner_id).exists()


SCORER_RELEASED = kinds.register("ideas.scorer_released", _("Scoring request withdrawn"), check=is_not_asked_again)
DRAFT_CODE = kinds.register("ideas.draft", _("Code for submitting an idea"))
PROGRESS = kinds.register("ideas.progress", _("Update on an idea"), check=is_still_true)

kinds.register_legacy(r"idea/", legacy_goes_to_a_submitter)
