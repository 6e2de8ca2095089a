"""Turn an address and a name into an account. Whatever grants access by an address gets the account here."""

from typing import Any

from allauth.account.models import EmailAddress
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils import translation
from django.utils.translation import gettext_lazy

from accounts.domain.identity import check_holder
from accounts.domain.verified_addresses import is_reachable, proved_addresses
from accounts.models import User, canonical, placeholder_address
from accounts.notifications import letters
from accounts.services import open_account
from accounts.services.proof import note_unverified, settle_addresses
from accounts.services.sessions import end_sessions
from filing.services import record_change

ADDRESS_REMOVED = gettext_lazy(
    "Your other email or number was removed from your account. If this is wrong, tell the secretariat."
)


def lock_holder(address: str) -> User | None:
    """Lock the account with this address. Do so before any other lock, as a change of address does."""
    lookup = {field: value or "" for field, value in canonical(address).items()}
    holder: User | None = User.objects.select_for_update(no_key=True).filter(**lookup).first()
    return holder


@transaction.atomic
def account_for(
    *, address: str, full_name: str, same_person: str, by: User | None, is_proved: bool = False, **defaults: Any
) -> User:
    """This person's account, locked until the caller's transaction ends. Raises ValidationError.

    ``same_person`` is the answer from a ``SamePersonForm``, empty until it is given. ``by`` is the member of staff
    who typed the address, or None for somebody who has just verified it. ``is_proved`` and ``defaults`` apply to a new
    account.
    """
    if user := claim_address(address, full_name, same_person, by):
        return user
    try:
        with transaction.atomic():
            created: User = open_account(identifier=address, full_name=full_name, is_proved=is_proved)
    except ValidationError, IntegrityError:
        if user := claim_address(address, full_name, same_person, by):  # a concurrent request opened it
            return user
        raise
    for name, value in defaults.items():
        setattr(created, name, value)
    created.save(update_fields=defaults)
    return created


def claim_address(address: str, full_name: str, same_person: str, by: User | None) -> User | None:
    """The person's existing account, or None once the address is free for a new one."""
    [(field, value)] = canonical(address).items()
    holder = lock_holder(address)
    if holder is None:
        return None
    if check_holder(holder, value, full_name, same_person, for_staff=by is not None):
        return holder
    release_address(holder, field, full_name, by)
    return None


def release_address(user: User, field: str, successor: str, by: User | None) -> None:
    """Take an address off an account, and close the account if it has no other.

    Unlike an administrator's edit, this neither writes to that address nor ends its invitations: both would reach
    the successor.
    """
    verified = proved_addresses(user)
    note_unverified(user, getattr(user, field))
    EmailAddress.objects.filter(user=user, email=getattr(user, field)).delete()
    setattr(user, field, None)
    user.is_mobile_verified = user.is_mobile_verified and bool(user.mobile)
    if verified and not proved_addresses(user):
        user.invited_at = None  # see ``proof.needs_password``
    record_change(user, by=by, old="", new="address passed on")
    if not (user.email or user.mobile):
        user.email = placeholder_address(user.pk)
        user.set_active(is_active=False)
        record_change(user, by=by, old="account opened", new="account closed")
    user.save()
    end_sessions(user)
    settle_addresses(user, verified, successor=successor)
    if is_reachable(user) and not user.is_sample:
        with translation.override(user.language):
            letters.write("notice", user.get_username(), text=str(ADDRESS_REMOVED))
