"""Ideas as the linked items of a proposal: what voters are shown, and how the links move."""

from collections.abc import Iterator
from typing import Any

from django.db.models import F, Q, QuerySet
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.models import User
from actionplans.models.undecided import still_held
from council.models import AgendaItem, Decision
from council.registries import subjects
from ideas.models import Idea, IdeaProposal
from persian.digits import localised

ACTIONS: dict[str, Any] = {IdeaProposal.Act.ADOPT: _("Adopt idea"), IdeaProposal.Act.REJECT: _("Decline idea")}


def held_ideas(decision: Decision) -> QuerySet[IdeaProposal]:
    return still_held(decision, decision.idea_proposals.all(), "idea", waiting=Q(idea__state=Idea.State.SHORTLISTED))


def describe_ideas(decision: Decision) -> Iterator[subjects.Item]:
    """Each idea in full, without its submitter. One query.

    Titles are printed in the public minutes. A declined idea is never public, so its number takes the title's place.
    """
    for proposal in held_ideas(decision).select_related("idea").order_by("idea_id"):
        idea = proposal.idea
        is_adopted = proposal.act == IdeaProposal.Act.ADOPT
        facts = [
            subjects.text("title", _("idea title"), "" if is_adopted else idea.title),
            subjects.text("problem", pgettext_lazy("ideas", "problem"), idea.problem),
            subjects.text("solution", _("solution"), idea.solution),
            subjects.text("effect", _("expected impact"), idea.expected_effect),
            subjects.text("reason", _("reason shown to the submitter"), proposal.reason),
        ]
        title = (idea.title, "") if is_adopted else (localised(idea.key, "fa"), idea.key)
        yield subjects.Item(f"{proposal.act}/{idea.pk}", ACTIONS[proposal.act], title, facts)


def move_ideas(old: Decision, new: Decision, by: User) -> None:
    linked = Idea.objects.filter(pk__in=held_ideas(old).values("idea"), state=Idea.State.SHORTLISTED)
    linked.update(agenda_item=new.agenda_item, row_version=F("row_version") + 1)
    held_ideas(old).update(decision=new)


def move_shortlist(old: AgendaItem, new: AgendaItem, by: User) -> None:
    """Shortlisted ideas follow their agenda item, unless the council has already turned them down there."""
    waiting = Idea.objects.filter(agenda_item=old, state=Idea.State.SHORTLISTED)
    waiting = waiting.exclude(pk__in=Idea.objects.turned_down().values("pk"))
    waiting.update(agenda_item=new, row_version=F("row_version") + 1)
