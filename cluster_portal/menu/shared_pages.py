"""Pages that staff share with buyers, firms or council members. Staff see them in the admin's layout."""

from typing import Any

from django.http import HttpRequest

from accounts.domain.access import can_open_admin
from core.admin.pages import admin_layout
from council.views.desk.reading import is_member_only

# A page of the admin menu, and the views outside the admin that belong under it.
SHARED_PAGES = {
    "admin:market_need_changelist": (
        "market:need_new",
        "market:need_desk",
        "market:need_edit",
        "market:need_act",
        "market:need_case",
        "market:need_write",
        "market:need_reopen",
        "market:need_restore",
        "market:need_deadline",
        "market:purchase_new",
        "market:purchase_import",
        "market:purchase_correct",
        "market:purchase_won",
    ),
    "admin:trainings_vacancy_changelist": (
        "trainings:job_desk",
        "trainings:job_edit",
        "trainings:job_close",
        "trainings:job_reopen",
    ),
    "ideas:scoring_list": ("ideas:scoring_list", "ideas:scoring_idea"),
    "notices:list": (
        "notices:list",
        "notices:new",
        "notices:notice",
        "notices:correct",
        "notices:reopen",
        "notices:door",
        "notices:buying",
    ),
}
PARENTS = {view: parent for parent, views in SHARED_PAGES.items() for view in views}


def parent_view(request: HttpRequest) -> str | None:
    return PARENTS.get(request.resolver_match.view_name) if request.resolver_match else None


def staff_layout(request: HttpRequest) -> dict[str, Any]:
    """Context processor: the admin's layout, for a user whose menu has the page that this view belongs under."""
    if parent_view(request) is None or not can_open_admin(request.user) or is_member_only(request.user):
        return {}
    context = admin_layout(request)
    return context if context["menu"].here else {}
