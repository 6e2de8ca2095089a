"""Revoke an adopted decision, with a preview of the effects or obstacles."""

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_POST

from accounts.current_user import signed_in_user
from core.admin.pages import for_who_may
from core.forms.errors import refusal_told
from core.governance import gettext as _
from council import services
from council.admin.pages import find_meeting, frame
from council.models import Decision, Meeting
from council.templatetags.council import meeting_name
from filing.audit.dry_run import rehearse
from persian.direction import reference


@for_who_may("council.adopt_decision")
def decision_revoke(request: HttpRequest, object_id: int) -> HttpResponse:
    """GET shows what would be undone; POST does it with the reason."""
    rows = Decision.objects.visible_to(request.user).filter(state=Decision.State.ADOPTED)
    decision = get_object_or_404(rows.select_related("agenda_item__meeting__year", "revocation"), pk=object_id)
    meeting = decision.agenda_item.meeting
    if decision.paper and not request.user.has_perm("council.add_paperminutes"):
        raise PermissionDenied
    if request.method == "POST":
        with refusal_told(request):
            services.revoke_decision(decision=decision, by=signed_in_user(request), why=request.POST.get("why", ""))
            if decision.paper:
                messages.success(
                    request, _("Decision %(number)s was revoked.") % {"number": reference(decision.number)}
                )
                return redirect("admin:earlier_decision")
            text = _(
                "Decision %(number)s was revoked. Enter the correct proposal and record the council’s decision on it."
            )
            messages.success(request, text % {"number": reference(decision.number)})
            return redirect("admin:council_meeting_board", meeting.pk)
        return redirect("admin:council_decision_revoke", object_id)
    found = rehearse(lambda: services.revoke_decision(decision=decision, by=signed_in_user(request), why="—"))
    context = frame(
        request,
        Decision,
        title=_("Revoke a decision"),
        decision=decision,
        meeting=meeting,
        meeting_name=meeting_name(meeting),
        found=found,
    )
    return render(request, "admin/council/revoke.html", context)


@require_POST
@permission_required("council.publish_meeting", raise_exception=True)
def meeting_take_back(request: HttpRequest, object_id: int) -> HttpResponse:
    """Undo the meeting's last step, with the reason."""
    meeting = find_meeting(object_id)
    with refusal_told(request):
        moved = services.take_back_step(meeting=meeting, by=signed_in_user(request), why=request.POST.get("why", ""))
        text = _("The step was undone. The meeting’s status is back to “%(state)s”.")
        messages.success(request, text % {"state": Meeting.State(moved.state).label})
    return redirect("admin:council_meeting_board", object_id)
