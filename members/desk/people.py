"""Who acts for a firm, invited by a link and gone when they leave; its documents; all that is kept of it in a file."""

import uuid

from django.contrib import messages
from django.contrib.auth import get_user_model
from django.db import transaction
from django.http import StreamingHttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from accounts.links import link_view
from accounts.proof import opens
from accounts.sessions import begin_session
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_told
from filing.idempotency import claim
from members.desk.export import stream_export
from members.desk.forms import DocumentForm, InviteForm, JoinForm
from members.desk.views import done, own_firm, posted, show
from members.models import Firm, FirmDocument
from members.services import documents, people

GONE = 410


@read_or_write
@own_firm
def desk_people(request, firm):
    """The people and the open invitations; POST invites one more."""
    form = InviteForm(posted(request))
    if request.method == "POST" and form.is_valid() and invite(request, firm, form):
        return redirect("members:desk_people", firm.tracking_code)
    return show(
        request,
        firm,
        "people",
        status=REFUSED if form.errors else 200,
        form=form,
        rows=list(firm.representatives.current().select_related("user")),
        removed=list(firm.representatives.restorable().select_related("user", "removed_by")),
        is_closed=firm.state in people.CLOSED,
        invitations=list(people.open_invitations(firm).select_related("invited_by")),
    )


def invite(request, firm, form):
    """False, with the reason in the form, when it was refused."""
    if not done(form, people.invite_representative, firm=firm, by=request.user, **form.cleaned_data):
        return False
    messages.success(request, _("The invitation is being sent. It can be used once, within 14 days."))
    return True


@require_POST
@own_firm
def desk_invitation_withdraw(request, firm, pk):
    invitation = get_object_or_404(firm.invitations, pk=pk)
    people.withdraw_invitation(invitation=invitation, by=request.user)
    messages.success(request, _("The invitation was withdrawn, and its link no longer works."))
    return redirect("members:desk_people", firm.tracking_code)


@require_POST
@own_firm
def desk_people_leave(request, firm):
    """A person stops representing the firm at their own wish."""
    with refusal_told(request):
        people.stop_representing(firm=firm, user=request.user)
        messages.success(request, _("You no longer represent %(firm)s.") % {"firm": firm})
        return redirect("members:desk")
    return redirect("members:desk_people", firm.tracking_code)


@read_or_write
@link_view(people.INVITATION_LINK)
def desk_join(request, link):
    """The invited person's page: accept with the account one is signed in to, or with a new one.

    A link that came to the address of an account signs nobody in: its owner signs in first.
    """
    invitation = link.subject
    context = {"room": "members", "invitation": invitation, "firm": invitation.firm}
    if not people.is_open(invitation):
        return render(request, "members/desk/join_closed.html", context, status=GONE)
    is_new = not request.user.is_authenticated
    holder = get_user_model().objects.find(invitation.contact) if is_new else None
    if holder and opens(invitation.contact, holder):
        return render(request, "members/desk/join.html", context | {"must_sign_in": True})
    form = JoinForm(posted(request), is_new=is_new, initial={"full_name": invited_name(invitation)})
    if request.method == "POST" and form.is_valid() and join(request, invitation, form):
        messages.success(request, _("You now represent %(firm)s.") % {"firm": invitation.firm})
        return redirect("accounts:home")
    return render(request, "members/desk/join.html", context | {"form": form}, status=REFUSED if form.errors else 200)


def invited_name(invitation):
    """The name of the firm's contact, if that is who was invited."""
    firm = invitation.firm
    if invitation.contact not in (firm.contact_mobile, firm.contact_email):
        return ""
    return firm.contact_person or (firm.name if firm.is_producer else "")


def join(request, invitation, form):
    """False, with the reason in the form, when it was refused. A new person is signed in at once."""
    if request.user.is_authenticated:
        return done(form, people.accept_invitation, invitation=invitation, user=request.user, **form.cleaned_data)
    if not done(form, people.accept_as_new, invitation=invitation, **form.cleaned_data):
        return False
    begin_session(request, get_user_model().objects.find(invitation.contact))
    return True


def papers_of(firm):
    return FirmDocument.objects.filter(firm=firm, removed_at=None).with_size()


@read_or_write
@own_firm
def desk_documents(request, firm):
    """The firm's papers; POST adds one. The same post twice adds it once."""
    form = DocumentForm(posted(request), request.FILES or None, by=request.user)
    if request.method == "POST" and form.is_valid() and add(request, firm, form):
        return redirect("members:desk_documents", firm.tracking_code)
    return show(
        request,
        firm,
        "documents",
        status=REFUSED if form.errors else 200,
        form=form,
        rows=list(papers_of(firm)),
        key=uuid.uuid4().hex,
        may_add=firm.state != Firm.State.LEFT,
        is_closed=firm.state == Firm.State.LEFT,
        may_take_back=firm.state not in (Firm.State.APPLIED, Firm.State.LEFT),
    )


def add(request, firm, form):
    """False, with the reason in the form, when it was refused."""
    file = form.cleaned_data["file"]
    with transaction.atomic():
        is_first = claim("firm_document", request.POST.get("key", ""), firm.pk, file.sha256, user=request.user).is_first
        if is_first:
            facts = {"kind": form.cleaned_data["kind"], "file": file, "by": request.user}
            if not done(form, documents.add_document, firm=firm, **facts):
                transaction.set_rollback(True)
                return False
    messages.success(request, _("The document was added."))
    return True


@require_POST
@own_firm
def desk_document_take_back(request, firm, pk):
    document = get_object_or_404(papers_of(firm), pk=pk)
    with refusal_told(request):
        documents.take_back_document(document=document, by=request.user)
        messages.success(request, _("The document was withdrawn. Reviewers can still see it."))
    return redirect("members:desk_documents", firm.tracking_code)


@require_safe
@own_firm
def desk_export(request, firm):
    """A ZIP of JSON and files, streamed: its size does not matter to the server."""
    response = StreamingHttpResponse(stream_export(firm, request.user), content_type="application/zip")
    response.headers["Content-Disposition"] = f'attachment; filename="firm-{firm.tracking_code}.zip"'
    return response
