"""The “Coming up” and “Recent activity” cards. A dashboard fetches them after it is shown, so it never waits."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from cluster_portal.dashboard import activity, upcoming
from cluster_portal.dashboard.activity_lines import has_history


@require_safe
def dashboard_cards(request: HttpRequest) -> HttpResponse:
    """An empty card shrinks to a link, and an empty portal has neither. ``?member``: for a council member's page."""
    context = upcoming.card_context(request) | activity.card_context(request)
    has_content = context["event_count"] or context["line_count"] or has_history(signed_in_user(request))
    if not has_content:
        return HttpResponse("")
    context["is_for_member"] = "member" in request.GET
    return render(request, "admin/dashboard/cards.html", context)
