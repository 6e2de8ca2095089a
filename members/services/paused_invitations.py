"""An invitation must not bring back somebody who has left the firm since it was sent."""

from django.utils import timezone

from accounts.models import User
from members.domain.contacts import paused_addresses
from members.models import Firm


def end_paused_invitations(firm: Firm, leaver: User | None = None) -> None:
    """Not only ``open()`` ones: others open again when their sender or the firm returns."""
    pending = firm.invitations.filter(used_at=None, expires_at__gt=timezone.now())
    pending.filter(contact__in=paused_addresses(firm, leaver=leaver)).update(expires_at=timezone.now())


def end_invitations_of_closed_account(user: User) -> None:
    for firm in Firm.objects.filter(representatives__user=user).distinct():
        end_paused_invitations(firm, user)
