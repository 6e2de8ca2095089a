"""The admin page that shows the invitation link of a person whom no message can reach."""

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext as _

from accounts.domain.access import may_control
from accounts.domain.current_user import signed_in_user
from accounts.domain.verified_addresses import can_get_code, is_reachable, proved_addresses
from accounts.models import User
from accounts.notifications.invitations import copy_invitation, copy_obstacle
from accounts.notifications.message_kinds import INVITATION
from accounts.services.proof import needs_invitation
from core.admin.pages import REFUSED, for_who_may, framed
from persian.direction import contact
from post.models import Message
from post.outcome import can_reach


@for_who_may("accounts.change_user")
def invitation_link(request: HttpRequest, object_id: int) -> HttpResponse:
    """Only a POST reveals the link, so that every copy is logged."""
    person = get_object_or_404(User, pk=object_id)
    by = signed_in_user(request)
    if not may_control(by, person):
        raise PermissionDenied
    link = ""
    obstacle = copy_obstacle(person)
    status = 200
    if request.method == "POST":
        try:
            link = copy_invitation(user=person, by=by)
        except ValidationError as refusal:
            obstacle = refusal.messages[0]
            status = REFUSED
    context = framed(User)(request, title=_("Invitation link"), person=person, link=link, obstacle=obstacle)
    return render(request, "admin/accounts/invitation_link.html", context, status=status)


def report_invitation(request: HttpRequest, message: Message | None) -> None:
    """Show where a link that opens the account went, so that a mistyped address is noticed."""
    if message and message.kind_name == INVITATION.name:
        text = _(
            "An invitation is being sent to %(person)s at %(address)s. Its link opens the account, so correct any "
            "mistake at once."
        )
        messages.success(request, text % {"person": message.owner, "address": contact(message.to)})


def warn_if_locked_out(request: HttpRequest, person: User) -> None:
    """Tell staff what a person needs before they can sign in."""
    if not person.is_active or can_get_code(person):
        return
    text = ""
    if not copy_obstacle(person):
        text = _("No message can reach %(person)s. An administrator can copy their invitation link under “Users”.")
    elif is_reachable(person) and not proved_addresses(person):
        reachable = [address for address in (person.email, person.mobile) if address and can_reach(address)]
        if all(needs_invitation(person, address) for address in reachable):
            text = _("No invitation has been sent to %(person)s. An administrator can send one under “Users”.")
    elif not person.has_usable_password():
        text = _("No sign-in code can reach %(person)s. An administrator can set their password under “Users”.")
    if text:
        messages.warning(request, text % {"person": person})
