"""“Mistyped from the paper”: the review step's alternative to a council decision."""

from dataclasses import dataclass

from django.core.exceptions import ValidationError

from accounts.models import User
from actionplans.domain.editing.changes import SortedChanges
from actionplans.domain.editing.workspace import Workspace
from actionplans.domain.paper.rules import check_amendment, may_correct


@dataclass(frozen=True)
class PaperRoute:
    is_offered: bool = False
    is_chosen: bool = False
    refusal: str = ""


def check_paper_route(workspace: Workspace, changes: SortedChanges, user: User, *, is_ticked: bool) -> PaperRoute:
    """Return whether the changes can be saved as a correction from the paper minutes.

    That is the only route once the council can no longer meet in the year, so its ValidationError is then raised.
    """
    if not changes.sent_count or changes.replaces_work or not may_correct(workspace.plan, user):
        return PaperRoute()
    is_only_route = not workspace.can_reach_council
    try:
        check_amendment(workspace.plan, changes.payload)
    except ValidationError as refusal:
        if is_only_route:
            raise
        return PaperRoute(refusal=refusal.messages[0])
    return PaperRoute(is_offered=not is_only_route, is_chosen=is_ticked or is_only_route)
