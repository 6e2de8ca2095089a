"""Notify people of a new role or task.

Users without a verified address get a one-time link that verifies it and signs them in.
"""

import datetime as dt
import uuid
from collections.abc import Callable

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone, translation
from django.utils.translation import gettext as _

from accounts.domain.links import LinkRefusedError, PersonalLink
from accounts.domain.verified_addresses import is_reachable, message_address, proved_addresses
from accounts.models import User
from accounts.notifications.message_kinds import APPOINTMENT, INVITATION
from accounts.services.proof import needs_invitation, take_over
from filing.services import record_change
from post.models import Message
from post.outcome import can_reach
from post.services import send_letter

OPEN_FOR = dt.timedelta(days=14)


def find_user(key: str) -> User | None:
    """None for a revoked link. Up to release 0.9.0, a key had no version."""
    pk, _dot, version = key.partition(".")
    return User.objects.filter(pk=pk, invitation_version=version or 0).first()


LINK = PersonalLink(
    purpose="account",
    lifetime=OPEN_FOR,
    find=find_user,
    holders=lambda user: [] if proved_addresses(user) else [user],
)


@transaction.atomic
def tell_appointed(
    user: User, what: Callable[[], str], page: str = "accounts:home", *, is_address_checked: bool = False
) -> Message | None:
    """Notify a user of an appointment. ``what()`` returns a full sentence and runs in their language.

    ``page`` names the page to link to. Sample users get nothing, because their addresses are invented.
    ``is_address_checked``: an administrator has just entered the address, or asked to invite it.
    """
    if user.is_sample or not user.is_active:
        return None
    proved = proved_addresses(user)
    to = message_address(user, proved)
    is_invited = not proved
    if is_invited:
        reachable = [address for address in (user.email, user.mobile) if address and can_reach(address)]
        covered = [address for address in reachable if is_address_checked or not needs_invitation(user, address)]
        if not covered and needs_invitation(user, to):
            return None
        to = next(iter(covered), to)
        user.invited_at = timezone.now()
        user.save(update_fields=["invited_at"])
    if not can_reach(to):
        return None
    with translation.override(user.language):
        context = {
            "person": user,
            "what": what(),
            "url": settings.SITE_URL + reverse(page),
            "link": invitation_url(user, to) if is_invited else "",
            "site": settings.SITE_URL.rpartition("/")[2],
        }
        return send_letter(
            to,
            "accounts/email/appointed",
            context,
            subject=_("Your invitation to the portal")
            if is_invited
            else _("You have been assigned a task in the portal"),
            key=f"appointed/{uuid.uuid4()}",
            kind=INVITATION if is_invited else APPOINTMENT,
            about=user,
            facts={"covers_both": len(covered) > 1, "version": user.invitation_version} if is_invited else None,
            owner=user,
            secret_until=timezone.now() + OPEN_FOR if is_invited else None,
        )


def copy_obstacle(user: User) -> str:
    """Why staff may not see this person's invitation link; empty if they may."""
    if is_reachable(user):
        return _("The portal sends invitations itself. Resend this one from the list of users.")
    if not user.is_active:
        return _("This account is closed.")
    if user.last_login or proved_addresses(user):
        return _("This account is already activated. If its password is lost, set a new one.")
    if not (user.invited_at or user.groups.exists()):
        return _("Give this person a role first.")
    return ""


@transaction.atomic
def copy_invitation(*, user: User, by: User) -> str:
    """The link, for an administrator to pass on. Raises ValidationError."""
    if obstacle := copy_obstacle(user):
        raise ValidationError(obstacle)
    user.invited_at = timezone.now()
    user.save(update_fields=["invited_at"])
    record_change(user, by=by, old="", new="invitation link copied")
    return invitation_url(user, user.get_username())


def invitation_url(user: User, address: str) -> str:
    return f"{settings.SITE_URL}{reverse('accounts:invitation', args=[token_of(user, address)])}"


def token_of(user: User, address: str) -> str:
    return LINK.token(f"{user.pk}.{user.invitation_version}", user=user, address=address)


def find_invited(token: str) -> tuple[User, str] | None:
    """The invited user and address; None if the address was verified or changed, or the link is no longer valid."""
    try:
        link = LINK.open(token)
    except LinkRefusedError:
        return None
    return link.subject, link.address


@transaction.atomic
def accept(token: str) -> User | None:
    """Verify the invited address. Only one of two concurrent requests succeeds."""
    found = find_invited(token)
    try:
        return found[0] if found and take_over(*found, by_link=True) else None
    except ValidationError:  # changed concurrently
        return None
