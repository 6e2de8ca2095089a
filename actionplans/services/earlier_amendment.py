"""Amend or stop a plan by a decision that was taken outside the portal, up to the day of setup."""

from collections.abc import Mapping
from decimal import Decimal

from django.db import transaction

from accounts.models import User
from actionplans import services
from actionplans.domain.amendments.amendment_texts import proposal_texts, stop_texts, with_reason
from actionplans.domain.amendments.snapshots import Row
from actionplans.domain.editing.workspace import get_last_amendment_day
from actionplans.domain.paper.amendments import check_date, require_amendable
from actionplans.models import ActionPlan, PlanProposal
from actionplans.services.drafts import hold_open_year
from actionplans.services.paper import hold_approval
from actionplans.services.proposed_edits import send_to_council
from council.models import Decision
from council.services.paper_decisions import Paper, record_paper_decision
from persian.pairs import in_language

Act = PlanProposal.Act


@transaction.atomic
def record_earlier_amendment(
    *,
    plan: ActionPlan,
    payload: Row,
    paper: Paper,
    by: User,
    act: str = Act.AMEND,
    weights: Mapping[ActionPlan, Decimal] | None = None,
    reason: str = "",
) -> Decision:
    """Adopt the change as of the paper's date. Earlier days keep their figures. Raises ValidationError.

    ``weights``: those of the year's other plans from that date.
    """
    hold_approval(plan.year)
    year = hold_open_year(plan.year)
    plan = year.plans.get(pk=plan.pk)
    typed = weights or {}
    others = year.plans.filter(pk__in=[other.pk for other in typed]).order_by("number")
    reweighted = {other: typed[other] for other in others if typed[other] != other.weight}
    touched = [plan, *reweighted]
    for one in touched:
        require_amendable(one)
    check_date(paper.decided_on, touched, last_day=get_last_amendment_day(plan))
    texts = stop_texts(plan, reason) if act == Act.STOP else proposal_texts(plan, act)

    def wording() -> str:
        text: str = in_language(texts["text"], texts["text_en"])
        return text if act == Act.STOP else with_reason(text, reason)

    def link(decision: Decision) -> None:
        if act == Act.STOP:
            services.propose_plans(decision=decision, plans=[plan], act=act, payload=payload, reason=reason, by=by)
        else:
            send_to_council(plan, decision, payload, reason, by)
        services.propose_weights(decision=decision, weights=reweighted, by=by)
        decision.refresh_from_db()  # its text now names the changes

    return record_paper_decision(
        paper=paper,
        year=year,
        title=lambda: in_language(texts["title"], texts["title_en"]),
        wording=wording,
        link=link,
        by=by,
        is_amendment=True,
    )
