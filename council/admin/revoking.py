"""Revoke an adopted decision, with a preview of the effects or obstacles."""

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.text import Truncator
from django.views.decorators.http import require_POST

from accounts.domain.current_user import signed_in_user
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.forms.errors import refusal_told
from core.forms.reasons import reason_form
from core.governance import gettext as _
from core.refusals import BlockedError
from council import services
from council.admin.pages import find_meeting
from council.models import Decision, Meeting
from filing.audit.dry_run import rehearse
from persian.direction import reference


@for_who_may("council.adopt_decision")
def decision_revoke(request: HttpRequest, object_id: int) -> HttpResponse:
    """GET shows what would be undone; POST does it with the reason."""
    rows = Decision.objects.visible_to(request.user).filter(state=Decision.State.ADOPTED)
    decision = get_object_or_404(rows.select_related("agenda_item__meeting__year", "revocation"), pk=object_id)
    if decision.paper and not request.user.has_perm("council.add_paperminutes"):
        raise PermissionDenied
    revoke = partial(services.revoke_decision, decision=decision, by=signed_in_user(request))
    found = rehearse(partial(revoke, why="—"))

    def check() -> None:
        if found.refusals:
            raise BlockedError(" ".join(found.refusals), url=found.url, code="refused")

    if decision.paper:
        back = reverse("admin:earlier_decision")
        done = _("Decision %(number)s was revoked.")
    else:
        back = reverse("admin:council_meeting_board", args=[decision.agenda_item.meeting_id])
        done = _("Decision %(number)s was revoked. Enter the correct proposal and record the council’s decision on it.")
    return confirm_step(
        request,
        model=Decision,
        title=_("Revoke a decision"),
        subject=f"{reference(decision.number)}: {Truncator(decision.shown_text).chars(300)}",
        consequences=[
            _(
                "The decision stays visible under its number, with the date and reason for revoking it. Its text never "
                "changes."
            )
        ],
        check=check,
        form_class=reason_form(_("Reason for revoking (public)")),
        button=_("Revoke decision"),
        perform=revoke,
        back=back,
        done=done % {"number": reference(decision.number)},
        details="admin/rehearsal.html",
        context={"found": found},
    )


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
