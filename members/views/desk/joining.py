"""The page behind an invitation to represent a firm. Its link can be copied, so it opens no existing account."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.contrib.auth import logout
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from accounts.domain.identity import FIELD, Answer, Question, refuse_closed
from accounts.domain.links import OpenedLink, codes
from accounts.forms.contact_forms import CodeForm
from accounts.models import User
from accounts.services.contact_codes import CODE_LIVES
from accounts.services.proof import opens
from accounts.services.sessions import begin_session
from accounts.views.guards.link_pages import check_code, link_view, request_code
from core.admin.confirmation import confirm_step
from core.admin.pages import REFUSED, read_or_write
from members.models import RepresentativeInvitation
from members.services import people
from members.views.desk.forms import JoinForm
from post.outcome import can_reach

GONE = 410
TEMPLATE = "members/desk/join.html"


@read_or_write
@link_view(people.INVITATION_LINK)
def desk_join(request: HttpRequest, link: OpenedLink) -> HttpResponse:
    """Accept with the account that is signed in, or with a new one."""
    invitation = link.subject
    if not people.is_open(invitation):
        return render(request, "members/desk/join_closed.html", page_context(invitation), status=GONE)
    holder = None if request.user.is_authenticated else User.objects.find(invitation.contact)
    is_taken = opens(invitation.contact, holder)
    if is_taken and not codes.is_verified_here(request, invitation.contact, within=CODE_LIVES):
        return verify_address(request, invitation)
    if "step" in request.POST:  # a repeated or outdated form of the page before
        return redirect(request.path)
    if request.user.is_authenticated:
        return join_signed_in(request, invitation)
    if holder and is_taken:
        return join_as_successor(request, invitation, holder)
    return join_page(
        request,
        invitation,
        form_class=partial(JoinForm, is_new=True, initial={"full_name": invited_name(invitation)}),
        # Without a code no answer counts, even if the address gets an account during this request.
        perform=lambda same_person, **typed: join_as_new(request, invitation, same_person="", **typed),
    )


def verify_address(request: HttpRequest, invitation: RepresentativeInvitation) -> HttpResponse:
    """Offers sign-in or a code, and says nothing about the account."""
    step = request.POST.get("step")
    if step == "send" and can_reach(invitation.contact):
        return request_code(request, invitation.contact, is_entitled=True)
    form = CodeForm(request.POST if step == "code" else None)
    if response := check_code(request, form):
        return response
    is_sent = form.is_bound or codes.pending_address(request) == invitation.contact
    context = page_context(invitation) | {"must_sign_in": True, "code_form": form if is_sent else None}
    return render(request, TEMPLATE, context, status=REFUSED if form.errors else 200)


def join_signed_in(request: HttpRequest, invitation: RepresentativeInvitation) -> HttpResponse:
    """A successor may be in her predecessor's session."""
    if Question(signed_in_user(request)).read(request.POST.get(FIELD, "")) == Answer.NO:
        logout(request)
        messages.info(request, _("You were signed out. Accept the invitation with an account of your own."))
        return redirect(request.path)

    def accept(same_person: str, position: str) -> None:
        people.accept_invitation(invitation=invitation, user=request.user, position=position, same_person=same_person)

    return join_page(request, invitation, form_class=partial(JoinForm, is_new=False), perform=accept)


def join_as_successor(request: HttpRequest, invitation: RepresentativeInvitation, holder: User) -> HttpResponse:
    """The account's own holder signs in as usual, with their second factor."""
    question = Question(holder, invitation.contact)
    if question.read(request.POST.get(FIELD, "")) == Answer.YES:
        return redirect(reverse("accounts:login", query={"next": request.path}))
    return join_page(
        request,
        invitation,
        form_class=partial(JoinForm, is_new=True, question=question),
        check=partial(refuse_closed, holder, for_staff=False),
        perform=partial(join_as_new, request, invitation),
    )


def join_as_new(request: HttpRequest, invitation: RepresentativeInvitation, same_person: str, **typed: str) -> None:
    begin_session(request, people.accept_as_new(invitation=invitation, same_person=same_person, **typed))


def join_page(request: HttpRequest, invitation: RepresentativeInvitation, **options: Any) -> HttpResponse:
    return confirm_step(
        request,
        template=TEMPLATE,
        context=page_context(invitation),
        done=_("You now represent %(firm)s.") % {"firm": invitation.firm},
        back=reverse("accounts:home"),
        **options,
    )


def page_context(invitation: RepresentativeInvitation) -> dict[str, Any]:
    return {"room": "members", "invitation": invitation, "firm": invitation.firm}


def invited_name(invitation: RepresentativeInvitation) -> str:
    """The name of the firm's contact, if that is who was invited. Once somebody has left, it is often still theirs."""
    firm = invitation.firm
    if invitation.contact not in (firm.contact_mobile, firm.contact_email):
        return ""
    if firm.representatives.filter(Q(left_at__isnull=False) | Q(user__is_active=False)).exists():
        return ""
    return str(firm.contact_person or (firm.name if firm.is_producer else ""))
