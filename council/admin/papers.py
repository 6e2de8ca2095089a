"""The papers of a meeting: who was invited and how, calling again, the confirmed minutes and their corrections."""

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import path, reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may, frame
from core.forms.errors import refusal_told
from council import services
from council.admin.pages import find_meeting
from council.documents.paper import invitations_pdf, unreached
from council.domain.papers import changes_since_call, missing_papers, read_invitations
from council.domain.proposal_links import asked_proposal
from council.forms import CallAgainForm, CorrectionForm
from council.models import Meeting, Minutes
from council.services.invitations import require_callable
from council.templatetags.council import meeting_name


def urls(view):
    """The addresses below a meeting in admin; ``view`` is the admin site's guard."""
    return [
        path("<int:object_id>/papers/", view(meeting_papers), name="council_meeting_papers"),
        path("<int:object_id>/call-again/", view(meeting_call_again), name="council_meeting_call_again"),
        path("<int:object_id>/invitations.pdf", view(meeting_paper_invitations), name="council_meeting_on_paper"),
        path("<int:object_id>/correct/", view(meeting_correct), name="council_meeting_correct"),
    ]


@require_safe
@permission_required("council.view_invitation", raise_exception=True)
def meeting_papers(request, object_id):
    """What is missing before the meeting, who was invited when and how, the minutes' hash, what was corrected."""
    meeting = find_meeting(object_id)
    invitations = read_invitations(meeting)
    changed = changes_since_call(meeting, invitations)
    context = frame(
        request,
        Meeting,
        title=_("Invitations and corrections"),
        meeting=meeting,
        meeting_name=meeting_name(meeting),
        invitations=invitations,
        changed=changed,
        on_paper=len(unreached(meeting, invitations)),
        missing=missing_papers(meeting, invitations, changed),
        may_call_again=meeting.state == Meeting.State.CALLED and request.user.has_perm("council.call_meeting"),
        resend_obstacle=resend_obstacle(meeting),
        minutes=Minutes.objects.filter(meeting=meeting).select_related("confirmed_by").first(),
        corrections=list(meeting.corrections.select_related("by")),
        may_correct=meeting.state in services.SETTLED and request.user.has_perm("council.add_correction"),
    )
    return render(request, "admin/council/papers.html", context)


def resend_obstacle(meeting):
    """What must be corrected before the invitation can be sent again; "" if nothing."""
    try:
        if meeting.state == Meeting.State.CALLED:
            require_callable(meeting)
    except ValidationError as refusal:
        return refusal.messages[0]
    return ""


@require_POST
@permission_required("council.call_meeting", raise_exception=True)
def meeting_call_again(request, object_id):
    """Send the invitation of a called meeting again, as the meeting stands now."""
    meeting, form = find_meeting(object_id), CallAgainForm(request.POST)
    with refusal_told(request):
        seen = form.cleaned_data["round"] if form.is_valid() else None
        services.call_again(meeting=meeting, by=request.user, seen=seen).outcome.report(request)
    return redirect("admin:council_meeting_papers", meeting.pk)


@require_safe
@permission_required("council.call_meeting", raise_exception=True)
def meeting_paper_invitations(request, object_id):
    """A page to print for each member whom no letter reaches."""
    meeting = find_meeting(object_id)
    guests = unreached(meeting)
    if not guests:
        messages.info(request, _("There is nothing to print, as everyone invited can be reached by message."))
        return redirect("admin:council_meeting_papers", meeting.pk)
    response = HttpResponse(invitations_pdf(meeting, guests), content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="invitations-{meeting.key}.pdf"'
    return response


@for_who_may("council.add_correction")
def meeting_correct(request, object_id):
    """Add a dated note to confirmed minutes; what was typed stays in the form when it is refused."""
    meeting = find_meeting(object_id)
    decision = asked_proposal(request)

    def check():
        if meeting.state not in services.SETTLED:
            raise ValidationError(_("The minutes have not been finalised yet. Correct them in the editor."))

    return confirm_step(
        request,
        model=Meeting,
        title=_("Correct finalised minutes"),
        subject=meeting_name(meeting),
        consequences=[
            _(
                "The confirmed minutes do not change. The correction appears with today’s date on the public page and "
                "in the PDF, and cannot be edited or deleted."
            )
        ],
        check=check,
        form_class=CorrectionForm,
        initial={"text": f"{decision.number}: "} if decision and decision.number else None,
        button=_("Add correction"),
        perform=partial(services.add_correction, meeting=meeting, by=request.user),
        done=_("The correction was added to the minutes with today’s date."),
        back=reverse("admin:council_meeting_papers", args=[meeting.pk]),
    )
