"""An invitation must not bring back somebody who has left the firm since it was sent."""

from django.utils import timezone

from accounts.models import User
from members.domain.contacts import paused_addresses
from members.models import Firm, RepresentativeInvitation


def end_paused_invitations(firm: Firm, leaver: User | None = None) -> None:
    """Not only ``open()`` ones: others open again when their sender or the firm returns."""
    pending = firm.invitations.filter(used_at=None, expires_at__gt=timezone.now())
    pending.filter(contact__in=paused_addresses(firm, leaver=leaver)).update(expires_at=timezone.now())


def end_invitations_of_closed_account(user: User) -> None:
    """Also those of other firms: their links would open again once the address is deleted from the account."""
    deleted = user.earlier_addresses.filter(until__gte=user.closed_at or timezone.now())
    addresses = [user.email, user.mobile, *deleted.values_list("address", flat=True)]
    pending = RepresentativeInvitation.objects.filter(used_at=None, expires_at__gt=timezone.now())
    pending.filter(contact__in=addresses).update(expires_at=timezone.now())
    for firm in Firm.objects.filter(representatives__user=user).distinct():
        end_paused_invitations(firm, user)
