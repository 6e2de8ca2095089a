"""A seat gives no access to the admin; roles do. The seat's page says what its holder lacks."""

from dataclasses import dataclass
from typing import Any

from django.contrib.auth.models import Group
from django.urls import reverse
from django.utils.http import urlencode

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
            initial = {"full_name": seat.person, "groups": Group.objects.filter(name=role).values_list("pk", flat=True)}
            url = f"{reverse('admin:accounts_user_add')}?{urlencode(initial, doseq=True)}"
    elif holder.is_active and holder.is_staff and (not is_supervisor or holder.groups.filter(name=role).exists()):
        return None
    elif viewer.has_perm("accounts.change_user"):
        url = reverse("admin:accounts_user_change", args=[holder.pk])
    return MissingAccess(str(roles.word(role)), url)
