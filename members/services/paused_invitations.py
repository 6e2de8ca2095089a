"""An invitation must not bring back somebody who has left the firm since it was sent."""

from collections.abc import Collection

from django.db.models import Exists, OuterRef
from django.utils import timezone

from accounts.models import User
from members.domain.contacts import paused_addresses
from members.models import Firm, RepresentativeInvitation


def end_paused_invitations(firm: Firm, leaver: User | None = None, *, keep: Collection[int] = ()) -> None:
    """Not only ``open()`` ones: others open again when their sender or the firm returns."""
    pending = firm.invitations.filter(used_at=None, expires_at__gt=timezone.now()).exclude(pk__in=keep)
    pending.filter(contact__in=paused_addresses(firm, leaver=leaver)).update(expires_at=timezone.now())


def end_invitations_of_closed_account(user: User) -> None:
    """Also those of other firms: their links would open again once the address is deleted from the account."""
    deleted = user.earlier_addresses.filter(until__gte=user.closed_at or timezone.now())
    addresses = [user.email, user.mobile, *deleted.values_list("address", flat=True)]
    pending = RepresentativeInvitation.objects.filter(used_at=None, expires_at__gt=timezone.now())
    # A firm that he had already left invited an address that is now deleted from his account.
    left_before = user.representations.filter(firm=OuterRef("firm"), left_at__lt=OuterRef("invited_at"))
    for_successor = [row.pk for row in pending.filter(Exists(left_before), contact__in=deleted.values("address"))]
    pending.filter(contact__in=addresses).exclude(pk__in=for_successor).update(expires_at=timezone.now())
    for firm in Firm.objects.filter(representatives__user=user).distinct():
        end_paused_invitations(firm, user, keep=for_successor)
