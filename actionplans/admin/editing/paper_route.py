"""“Mistyped from the paper”: the review step's alternative to a council decision."""

from dataclasses import dataclass, replace

from django.core.exceptions import ValidationError
from django.db import transaction

from accounts.models import User
from actionplans.admin.editing.review import ReviewForm
from actionplans.admin.editing.routes import Routes
from actionplans.admin.editing.saving import save_edit
from actionplans.admin.editing.workspace import Workspace
from actionplans.domain.paper.rules import check_amendment, may_correct
from actionplans.models import PaperCorrection
from actionplans.services.paper import hold_approval, submit_correction


@dataclass(frozen=True)
class PaperRoute:
    is_offered: bool = False
    is_chosen: bool = False
    refusal: str = ""


def paper_route(workspace: Workspace, routes: Routes, user: User, *, is_ticked: bool) -> PaperRoute:
    """It is the only route once the council can no longer meet in the year, and its refusal is then raised."""
    if not routes.sent_count or routes.replaces_work or not may_correct(workspace.plan, user):
        return PaperRoute()
    is_only = not workspace.can_reach_council
    try:
        check_amendment(workspace.plan, routes.payload)
    except ValidationError as refusal:
        if is_only:
            raise
        return PaperRoute(refusal=refusal.messages[0])
    return PaperRoute(is_offered=not is_only, is_chosen=is_ticked or is_only)


@transaction.atomic
def save_paper_edit(*, workspace: Workspace, routes: Routes, review: ReviewForm, by: User) -> None:
    plan = workspace.plan
    hold_approval(plan.year)
    save_edit(workspace=workspace, routes=replace(routes, is_revised=False), review=review, by=by)
    submit_correction(
        year=plan.year,
        kind=PaperCorrection.Kind.AMEND,
        plan=plan,
        payload=routes.payload,
        weights=review.weights,
        reason=review.cleaned_data["paper_reason"],
        scan=review.cleaned_data["scan"],
        by=by,
    )
