"""Council members' comments on the planning page, under the drafts that they are about."""

from typing import Any

from django.db.models import Q

from accounts.models import User
from actionplans.admin.planning.rows import PlanRow
from actionplans.domain.linked_items import plan_key
from actionplans.models import Funding, PlanProposal
from actionplans.models.undecided import undecided
from council.models import Comment, ProgramYear


def get_comments_context(year: ProgramYear, rows: list[PlanRow], user: User) -> dict[str, Any]:
    """Give each draft its comments, and return those on all the drafts. One query, and none without a draft."""
    drafts = {plan_key(row.plan.pk): row for row in rows if row.plan.is_draft}
    if not drafts:
        return {}
    plans = PlanProposal.objects.filter(undecided(), plan__year=year, act=PlanProposal.Act.APPROVE)
    budgets = Funding.objects.filter(undecided(), plan__year=year, plan__approved_by=None)
    on_year = (
        Q(agenda_item__draft_year=year)
        | Q(agenda_item__in=plans.values("decision__agenda_item"))
        | Q(agenda_item__in=budgets.values("decision__agenda_item"))
    )
    comments = Comment.objects.visible_to(user).filter(Q(topic__in=drafts) | (on_year & Q(topic="")))
    general: list[Comment] = []
    for comment in comments.with_authors().select_related("agenda_item"):
        (drafts[comment.topic].comments if comment.topic else general).append(comment)
    return {"general_comments": general}
