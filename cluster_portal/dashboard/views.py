"""The template context of the admin dashboard."""

from typing import Any

from django.http import HttpRequest
from django.utils.translation import get_language

from accounts import waiting
from accounts.waiting import Kind
from cluster_portal.dashboard.meetings import meeting_cards
from cluster_portal.dashboard.search import lists_of
from cluster_portal.dashboard.years import year_lines


def context_of(request: HttpRequest) -> dict[str, Any]:
    """Queues in which nothing waits are not shown; ``waiting`` holds all."""
    user, items = request.user, waiting.items_for(request.user)
    full = {kind: [item for item in items if item.count and item.kind == kind] for kind in Kind}
    return {
        "meetings": meeting_cards(user, get_language()),
        "years": year_lines(user),
        "people": full[Kind.PERSON],
        "late": full[Kind.LATE],
        "rest": full[Kind.REST],
        "waiting": items,
        "desks": waiting.desks_for(user),
        "list_names": [one.title for one in lists_of(request)],
    }
