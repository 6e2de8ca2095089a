"""The admin page that shows a colleague's invitation link, in a portal that cannot send it."""

from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils.translation import gettext as _

from accounts.domain.access import may_control
from accounts.domain.current_user import signed_in_user
from accounts.models import User
from accounts.notifications.invitations import copy_invitation, copy_obstacle
from core.admin.pages import REFUSED, for_who_may, framed


@for_who_may("accounts.change_user")
def invitation_link(request: HttpRequest, object_id: int) -> HttpResponse:
    """Only a POST reveals the link, so that every copy is logged."""
    person, by = get_object_or_404(User, pk=object_id), signed_in_user(request)
    if not may_control(by, person):
        raise PermissionDenied
    link, obstacle, status = "", copy_obstacle(person), 200
    if request.method == "POST":
        try:
            link = copy_invitation(user=person, by=by)
        except ValidationError as refusal:
            obstacle, status = refusal.messages[0], REFUSED
    context = framed(User)(request, title=_("Invitation link"), person=person, link=link, obstacle=obstacle)
    return render(request, "admin/accounts/invitation_link.html", context, status=status)
