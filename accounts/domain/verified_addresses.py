"""The addresses that a user has verified."""

from allauth.account.models import EmailAddress

from accounts.models import User


def proved_addresses(user: User | None) -> set[str]:
    """The verified email addresses and mobile number. Queries even for None, to avoid a timing leak."""
    key = user.pk if user else 0
    found = set(EmailAddress.objects.filter(user_id=key, verified=True).values_list("email", flat=True))
    return found | {user.mobile} if user and user.mobile and user.is_mobile_verified else found
