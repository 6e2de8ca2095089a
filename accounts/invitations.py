"""Who is given a role or a task is told, with the address of the desk. Who has proved no address yet is invited by that
letter: its link proves the address and opens the account, once."""

import datetime as dt
import uuid
from collections.abc import Callable

from django.conf import settings
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone, translation
from django.utils.translation import gettext as _

from accounts.links import Claim, LinkRefusedError, PersonalLink, read_legacy
from accounts.message_kinds import APPOINTMENT, INVITATION
from accounts.models import User
from accounts.proof import proved_addresses, take_over
from post.models import Message
from post.services import send_letter

OPEN_FOR = dt.timedelta(days=14)
SALT = "accounts.invitation"  # of the links of release 0.2.0


def legacy_claim(token: str) -> Claim | None:
    found = read_legacy(token, SALT, max_age=OPEN_FOR, is_json=True)
    return Claim(str(found[0]), user_id=found[0], address=found[1]) if found else None


LINK = PersonalLink(
    purpose="account",
    lifetime=OPEN_FOR,
    find=lambda key: User.objects.filter(pk=key).first(),
    holders=lambda user: [] if proved_addresses(user) else [user],
    legacy=legacy_claim,
)


@transaction.atomic
def tell_appointed(user: User, what: Callable[[], str], page: str = "accounts:home") -> Message | None:
    """Write to somebody what they were given: ``what()`` is a whole sentence, made in the person's language.

    ``page`` names the desk where it is done. People of the sample get nothing: their addresses are invented.
    """
    if user.is_sample or not user.is_active:
        return None
    proved = proved_addresses(user)
    to = next((address for address in (user.email, user.mobile) if address in proved), user.email or user.mobile)
    is_invited = not proved
    if is_invited:
        user.invited_at = timezone.now()
        user.save(update_fields=["invited_at"])
    with translation.override(user.language):
        context = {
            "person": user,
            "what": what(),
            "url": settings.SITE_URL + reverse(page),
            "link": settings.SITE_URL + reverse("accounts:invitation", args=[token_of(user, to)]) if is_invited else "",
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
            owner=user,
            secret_until=timezone.now() + OPEN_FOR if is_invited else None,
        )


def token_of(user: User, address: str) -> str:
    return LINK.token(user.pk, user=user, address=address)


def find_invited(token: str) -> tuple[User, str] | None:
    """Who is invited by this link, and at which address. None once the address was proved, changed, or time is over."""
    try:
        link = LINK.open(token)
    except LinkRefusedError:
        return None
    return link.subject, link.address


@transaction.atomic
def accept(token: str) -> User | None:
    """The link was used: the address is proved. Of two who press at once one gets the account."""
    found = find_invited(token)
    try:
        return found[0] if found and take_over(*found) else None
    except ValidationError:  # changed in this very moment
        return None
