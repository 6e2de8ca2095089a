"""An account belongs to the person who verifies its address; credentials set before that grant nothing.

All verification goes through here, except by a user who is signed in or has just given the password, since the
credentials are then their own.
"""

import datetime as dt
from collections.abc import Iterable
from contextlib import suppress

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from django.contrib.auth import get_user_model
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Exists, OuterRef, ProtectedError, Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.domain.verified_addresses import is_reachable, proved_addresses
from accounts.models import User
from accounts.notifications.message_kinds import INVITATION, invitation_version
from accounts.registries import address_changes, affiliations
from accounts.services.sessions import end_sessions
from filing.services import record_change
from post.models import Message


def never_confirmed(before: dt.datetime) -> QuerySet[User]:
    """Users who signed up before this time and never verified an address, excluding invited ones."""
    confirmed = EmailAddress.objects.filter(user=OuterRef("pk"), verified=True)
    return get_user_model().objects.filter(
        ~Exists(confirmed),
        is_mobile_verified=False,
        is_staff=False,
        is_active=True,
        groups__isnull=True,
        invited_at__isnull=True,
        last_login__isnull=True,
        joined_at__lt=before,
    )


def opens(contact: str, user: User | None) -> bool:
    """Whether this address may be used to sign in.

    An unverified address beside a verified one may not: a typo must not let a stranger in.
    """
    proved = proved_addresses(user)
    return user is not None and (contact in proved or not proved)


def needs_password(user: User) -> bool:
    """Whether staff replaced the last verified address and no invitation went to the new one.

    An earlier link must not work again if staff put its address back.
    """
    is_uninvited = user.invited_at is None and user.has_usable_password()
    return is_uninvited and user.formerly_verified.exists() and not proved_addresses(user)


def needs_invitation(user: User, contact: str) -> bool:
    """Whether staff entered this unverified address and have not invited the user since it can be reached.

    It may be a typo, so nothing that is sent there once its channel works may open the account.
    A revoked invitation does not count.
    """
    invitations = Message.objects.filter(owner=user, to__in=[user.email, user.mobile], kind_name=INVITATION.name)
    # Up to release 0.8.0 invitations had no facts, and were queued on a missing channel too.
    had_channel = Q(facts__isnull=False) | Q(state__in=[Message.State.WAITING, Message.State.SENT])
    last = invitations.filter(had_channel).order_by("pk").last()
    if last and invitation_version(last) != user.invitation_version:
        return True
    if last and (last.to == contact or (last.facts or {}).get("covers_both")):
        return False
    return user.invited_at is not None or user.formerly_verified.exists()


@transaction.atomic
def confirm_by_password(user: User, contact: str) -> None:
    """Where no code can be sent: the owner of an activated account signed in with an address that staff entered."""
    if is_reachable(user):
        return
    proved = proved_addresses(user)
    if contact not in proved and (proved or user.formerly_verified.exists()):
        confirm(user, contact)
        record_change(user, by=user, old="", new="contact confirmed by password")


@transaction.atomic
def take_over(user: User, contact: str, *, by_link: bool = False) -> bool:
    """Mark ``contact`` as verified. If it was not, reset the credentials and return True.

    A stranger may have created the password, second factors and sessions. Only the account's first verification
    removes its second factors: later they are the owner's, and protect against a mistyped address.

    Raises ValidationError if the address was removed, or another verified, after the code was sent.
    """
    get_user_model().objects.select_for_update().get(pk=user.pk)
    user.refresh_from_db(fields=["email", "mobile", "is_mobile_verified", "invited_at", "invitation_version"])
    proved = proved_addresses(user)
    if contact in proved:
        return False
    if proved or contact not in (user.email, user.mobile):
        raise ValidationError(
            _("The email or mobile number on your account was changed. You can no longer sign in with this one."),
            code="changed",
        )
    if needs_password(user) or (not by_link and needs_invitation(user, contact)):
        raise ValidationError(_("Sign in with your password first, or ask the secretariat for an invitation."))
    factors = Authenticator.objects.filter(user=user)
    if factors.exists() and not user.formerly_verified.exists():
        factors.delete()
        record_change(user, by=None, old="second factor", new="no second factor", why="the address was proved anew")
    end_sessions(user)
    user.set_unusable_password()
    user.activated_at = timezone.now()
    user.save(update_fields=["password", "activated_at"])
    confirm(user, contact)
    return True


def confirm(user: User, contact: str) -> None:
    """Mark this address of the account as verified."""
    before = proved_addresses(user)
    if "@" in contact:
        EmailAddress.objects.filter(user=user).exclude(email=contact).delete()
        facts = {"verified": True, "primary": True}
        EmailAddress.objects.update_or_create(user=user, email=contact, defaults=facts)
    else:
        user.is_mobile_verified = True
        user.save(update_fields=["is_mobile_verified"])
    settle_addresses(user, before)


@transaction.atomic
def settle_addresses(user: User, before: Iterable[str] = (), *, successor: str = "") -> None:
    """Call after an address was verified or given up, with the addresses that were verified until then."""
    verified = proved_addresses(user)
    for address in set(before) - verified:
        note_earlier(user, address)
    address_changes.follow(user, verified, added=verified - set(before), successor=successor)


def note_unverified(user: User, address: str | None) -> None:
    """Record an address that passes on before it was verified, so that a firm still knows its leaver's contact."""
    if address and not proved_addresses(user) and (affiliations.ended(user) or affiliations.current(user)):
        user.earlier_addresses.get_or_create(address=address, defaults={"was_verified": False})


def note_earlier(user: User, address: str | None) -> None:
    """Record a former address of the user."""
    if address:
        facts = {"until": timezone.now(), "is_replaced": False, "was_verified": True}
        user.earlier_addresses.update_or_create(address=address, defaults=facts)


@transaction.atomic
def give_up_claim(contact: str, to: User | None = None) -> None:
    """Remove an unverified address from another account, so that its owner can use it.

    ``to``: the owner's existing account. A sign-up that was never verified is then deleted.
    """
    user = get_user_model().objects.find(contact)
    if user is None or user == to:
        return
    if to is not None and never_confirmed(timezone.now()).filter(pk=user.pk).exists():
        with suppress(ProtectedError), transaction.atomic():  # a referenced account is not deleted
            user.delete()
        return
    if opens(contact, user):
        return
    if "@" in contact:
        EmailAddress.objects.filter(user=user, email=contact).delete()
        user.email = None
    else:
        user.mobile = None
    user.save(update_fields=["email", "mobile"])


@transaction.atomic
def note_new_addresses(user: User, before: dict[str, str | None]) -> list[str]:
    """Mark addresses entered by somebody else as unverified, and return them."""
    new = [value for name in ("email", "mobile") if (value := getattr(user, name)) and value != before.get(name)]
    if user.email != before.get("email"):
        EmailAddress.objects.filter(user=user).exclude(email=user.email or "").delete()
        if user.email:
            facts = {"verified": False, "primary": True}
            EmailAddress.objects.get_or_create(user=user, email=user.email, defaults=facts)
    if user.mobile != before.get("mobile"):
        user.is_mobile_verified = False
        user.save(update_fields=["is_mobile_verified"])
    return new
