"""A seat gives no access to the admin; roles do. The seat's page says what its holder lacks or keeps."""

from dataclasses import dataclass
from typing import Any

from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils.html import format_html
from django.utils.http import urlencode
from django.utils.translation import gettext as _

from accounts.domain import roles
from council.models import Seat


@dataclass(frozen=True)
class MissingAccess:
    """``url``: where the viewer can give the role; empty if they may not."""

    role: str
    url: str


def missing_access(seat: Seat, viewer: Any) -> MissingAccess | None:
    """None if the holder can open the admin and, on the supervisor's seat, can verify progress."""
    is_supervisor = seat.role == Seat.Role.SUPERVISOR
    holder = seat.user
    role = roles.SUPERVISOR if is_supervisor else roles.COUNCIL_MEMBER
    url = ""
    if holder is None:
        if viewer.has_perm("accounts.add_user"):
            groups = Group.objects.filter(name=role).values_list("pk", flat=True)
            initial = [("full_name", seat.person), *(("groups", str(key)) for key in groups)]
            url = f"{reverse('admin:accounts_user_add')}?{urlencode(initial)}"
    elif holder.is_active and holder.is_staff and (not is_supervisor or holder.groups.filter(name=role).exists()):
        return None
    elif viewer.has_perm("accounts.change_user"):
        url = reverse("admin:accounts_user_change", args=[holder.pk])
    return MissingAccess(str(roles.word(role)), url)


def remaining_access(seat: Seat, viewer: Any) -> str:
    """A warning about the roles that outlast the seat, which are all but the council member's; or empty."""
    if holder := seat.user:
        lasting = holder.groups.filter(name__in=roles.ADMIN_ROLES).exclude(name=roles.COUNCIL_MEMBER).order_by("name")
        names = [group.name for group in lasting] if holder.is_active else []
        text = _("%(person)s keeps the role “%(role)s” and its access after the seat ends.")
        link = (reverse("admin:accounts_user_change", args=[holder.pk]), _("Open their account"))
    else:
        names = [roles.SUPERVISOR] if seat.role == Seat.Role.SUPERVISOR else []
        text = _("If %(person)s has an account, it keeps the role “%(role)s” and its access after the seat ends.")
        link = (reverse("admin:accounts_user_changelist"), _("Users"))
    if not names:
        return ""
    warning = text % {"person": seat.shown_person, "role": _(", ").join(str(roles.word(name)) for name in names)}
    if viewer.has_perm("accounts.change_user"):
        return format_html('{} <a href="{}">{}</a>', warning, *link)
    return f"{warning} {_('Ask the administrator to remove the role.')}"
