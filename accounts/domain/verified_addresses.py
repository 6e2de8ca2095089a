"""The addresses that a user has verified, and those that a message can reach."""

from allauth.account.models import EmailAddress

from accounts.models import User
from post.outcome import best_address, can_reach


def proved_addresses(user: User | None) -> set[str]:
    """The verified email addresses and mobile number. Queries even for None, to avoid a timing leak."""
    key = user.pk if user else 0
    found = set(EmailAddress.objects.filter(user_id=key, verified=True).values_list("email", flat=True))
    return found | {user.mobile} if user and user.mobile and user.is_mobile_verified else found


def is_reachable(user: User) -> bool:
    """Whether either address can be reached. If not, the account is treated as in a portal without messages."""
    return can_reach(user.email) or can_reach(user.mobile)


def can_get_code(user: User) -> bool:
    """Whether a sign-in code can go to a verified address. If not, the user needs a password."""
    return any(map(can_reach, proved_addresses(user)))


def message_address(user: User, verified: set[str]) -> str:
    """Where to write to a user. An unverified address is used only if none is verified."""
    return best_address(address for address in (user.email, user.mobile) if address in verified or not verified)
