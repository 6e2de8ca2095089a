"""The Handover screen: tasks, criteria and the steps that finish it."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.models.undecided import undecided
from core import cluster_settings
from core.admin.pages import frame
from core.sample_marks import sample_context
from council.domain.proposal_links import proposal_url_for
from council.models import Decision
from handover.admin.criteria import is_under_ballot
from handover.admin.duties import WAITS
from handover.domain.standing import missing_of, readiness_of
from handover.domain.successor import is_lone_first_account, successor_hint, successors
from handover.models import BEST, Criterion, Duty, Export, HandoverClosing, RoleTransfer
from handover.services import earlier_handover
from handover.services.criteria import missing_defaults
from persian.jalali import today
from post.tasks.leases import page_of

# Any of these opens the screen.
PERMISSIONS = (
    "handover.view_duty",
    "handover.view_criterion",
    "handover.view_handoverclosing",
    "handover.transfer_duty",
    "handover.assess_criterion",
    "handover.read_pack",
)


@require_safe
def handover_overview(request: HttpRequest) -> HttpResponse:
    """``?waits=overdue`` or ``returned`` shows only the tasks of that queue, and ``?show=finish`` the last steps."""
    user = signed_in_user(request)
    if not any(map(user.has_perm, PERMISSIONS)):
        raise PermissionDenied
    waits = request.GET.get("waits", "")
    only = waits if waits in WAITS else "finish" if request.GET.get("show") == "finish" else ""
    related = ("holder", "holder_seat", "receiver", "transferred_by", "accepted_by")
    duties = list(Duty.objects.visible_to(user).select_related(*related))
    criteria = list(Criterion.objects.visible_to(user).with_newest(today()))
    context = {
        "title": _("Handover"),
        "only": only,
        **task_context(duties, only),
        **criteria_context(criteria, user),
        **finish_context(user),
        **sample_context([*duties, *criteria]),
    }
    context["is_finishing"] = bool(
        only or context["closing"] or context["may_record_earlier"] or not missing_of(criteria, duties)
    )
    context["main"] = main_button(context, user)
    response = render(request, "admin/handover/overview.html", frame(request) | context)
    return page_of(response, context["job"] if only == "finish" else None)


def task_context(duties: list[Duty], only: str) -> dict[str, Any]:
    waiting = set(WAITS[only]().values_list("pk", flat=True)) if only in WAITS else None
    open_duties = [duty for duty in duties if duty.state != Duty.State.ACCEPTED]
    return {
        "duties": duties,
        "open_duties": [duty for duty in open_duties if waiting is None or duty.pk in waiting],
        "accepted_duties": [duty for duty in duties if duty.state == Duty.State.ACCEPTED],
        "receivers": list({duty.receiver for duty in duties}),
        "today": today(),
    }


def criteria_context(criteria: list[Any], user: User) -> dict[str, Any]:
    """Required criteria come first."""
    ordered = sorted(criteria, key=lambda row: not row.must_have)
    unconfirmed = sum(row.is_open for row in criteria)
    may_confirm = unconfirmed and user.has_perm("handover.confirm_criterion")
    may_add = user.has_perm("handover.add_criterion") and not is_under_ballot()
    return {
        "criteria": criteria,
        "unmet_criteria": [row for row in ordered if not row.is_met_by(row.score)],
        "met_criteria": [row for row in ordered if row.is_met_by(row.score)],
        "scores": range(1, BEST + 1),
        "readiness": readiness_of(criteria),
        "assessed_on": max((row.scored_on for row in criteria if row.scored_on), default=None),
        "unconfirmed": unconfirmed,
        "may_confirm": may_confirm and Decision.objects.visible_to(user).adopted().exists(),
        "may_add_criterion": may_add,
        "may_add_defaults": may_add and bool(missing_defaults(criteria)),
    }


def finish_context(user: User) -> dict[str, Any]:
    """``closing`` is the sign-off, or the proposal of it that the council can still adopt."""
    closings = HandoverClosing.objects.visible_to(user).filter(Q(state=HandoverClosing.State.CLOSED) | undecided())
    closing = closings.select_related("decision__agenda_item__meeting").order_by("state").first()
    cluster = cluster_settings.cluster()
    may_record = cluster is not None and user.has_perm("council.add_paperminutes")
    is_alone = is_lone_first_account(user)
    return {
        "closing": closing,
        "proposal_url": proposal_url_for(closing.decision, user) if closing else "",
        "may_record_earlier": may_record and not earlier_handover.obstacle(cluster),
        "has_transferred_roles": RoleTransfer.objects.exists() or (is_alone and successors().exists()),
        "is_alone": is_alone,
        "successor_hint": successor_hint(),
        "job": Export.objects.visible_to(user).select_related("file").first(),
    }


def main_button(context: dict[str, Any], user: User) -> str:
    """The name of the page's one filled button."""
    if context["closing"] and context["closing"].closed_on:
        is_due = user.has_perm("handover.transfer_role") and not context["has_transferred_roles"]
        return "roles" if is_due else "steps"
    candidates = {
        "sign_off": context["may_record_earlier"],
        "assess": context["criteria"] and user.has_perm("handover.assess_criterion"),
        "task": not context["duties"] and user.has_perm("handover.add_duty"),
        "defaults": not context["criteria"] and context["may_add_defaults"],
        "confirm": context["may_confirm"],
    }
    fallback = "sign_off" if context["is_finishing"] else ""
    return next((name for name, applies in candidates.items() if applies), fallback)
