"""The status of a plan's proposal, and links to it."""

from typing import Any

from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import ActionPlan, PlanProposal
from actionplans.models.undecided import is_undecided
from council.domain.proposal_links import proposal_url
from council.models import Decision
from persian.jalali import format_day


def decision_url(decision: Decision, user: User) -> str:
    """The decision in its meeting, or its vote by correspondence; empty if the user cannot open that."""
    if not user.has_perm("council.view_decision"):
        return ""
    if user.has_perms(["council.adopt_decision", "council.change_meeting"]):
        return proposal_url(decision)
    return reverse("admin:council_decision_change", args=[decision.pk])


def agenda_name(decision: Decision) -> str:
    if decision.paper:
        return str(decision.paper_note)
    meeting = decision.agenda_item.meeting
    return _("Vote by correspondence") if meeting.is_between else f"{meeting} · {format_day(meeting.held_on)}"


def agenda_link(decision: Decision, user: User) -> SafeString:
    url = decision_url(decision, user)
    name = agenda_name(decision)
    return format_html('<a href="{}">{}</a>', url, name) if url else format_html("{}", name)


def last_proposal(plan: ActionPlan) -> Any:
    """The plan's newest proposal with ``is_undecided``, unless it was adopted or is history. One query.

    A rejected amendment can be proposed again, and a plan whose approval was rejected needs a way back to a draft.
    """
    proposal: Any = plan.proposals.select_related("decision__agenda_item__meeting__year").order_by("-pk").first()
    if proposal is None or proposal.decision.state == Decision.State.ADOPTED:
        return None
    proposal.is_rejected = proposal.decision.state == Decision.State.REJECTED
    can_return = plan.state == ActionPlan.State.PROPOSED or (
        proposal.act == PlanProposal.Act.AMEND and plan.is_in_progress
    )
    if proposal.is_rejected and not can_return:
        return None
    proposal.is_undecided = is_undecided(proposal.decision)
    return proposal
