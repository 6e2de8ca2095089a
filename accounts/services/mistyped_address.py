"""A link to a mistyped address lets a stranger set credentials that would outlast the correction."""

from allauth.mfa.models import Authenticator
from django.db.models import QuerySet

from accounts.domain.verified_addresses import proved_addresses
from accounts.models import User
from filing.services import record_change
from post.outcome import can_reach


def last_verified_address(user: User) -> str:
    """One that a link could be sent to; empty if there is none. Staff pass other links on in person."""
    former = user.formerly_verified.order_by("-until").values_list("address", flat=True)
    return next(filter(can_reach, sorted(proved_addresses(user)) or former), "")


def has_lasting_credentials(user: User, new_addresses: set[str | None]) -> bool:
    """Whether whoever last activated the account could still sign in once its verified addresses are replaced.

    A link to the new address discards the password, but no second factor.
    """
    is_kept = new_addresses == {user.email, user.mobile} or proved_addresses(user) & new_addresses
    if user.activated_at is None or is_kept or not last_verified_address(user):
        return False
    keeps_password = user.has_usable_password() and not any(map(can_reach, new_addresses))
    return keeps_password or factors_since_activation(user).exists()


def discard_credentials(*, user: User, by: User) -> None:
    """Remove what was set since the last activation. Older second factors are the owner's."""
    factors_since_activation(user).delete()
    user.set_unusable_password()
    user.save(update_fields=["password"])
    record_change(user, by=by, old="", new="credentials discarded")


def factors_since_activation(user: User) -> QuerySet[Authenticator]:
    factors: QuerySet[Authenticator] = Authenticator.objects.filter(user=user, created_at__gte=user.activated_at)
    return factors
