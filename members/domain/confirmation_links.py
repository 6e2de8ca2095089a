"""The link by which a representative or contact confirms a firm's profile without signing in.

Its key names the firm and the day until which the profile was confirmed when it was sent. So the link is used up as
soon as the profile is confirmed, by whichever way, and no row has to remember it.
"""

import datetime as dt
from dataclasses import dataclass

from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, PersonalLink, read_legacy
from accounts.models import User
from members.domain.recipients import link_holders
from members.models import Firm

KEPT_FOR = dt.timedelta(days=30)
SALT = "members.confirmation"


@dataclass(frozen=True)
class Confirmation:
    firm: Firm
    is_used: bool


def find_confirmation(key: str) -> Confirmation | None:
    pk, until = map(int, key.split("-"))
    firm = Firm.objects.filter(pk=pk).first()
    return Confirmation(firm, firm.confirmed_until != dt.date.fromordinal(until)) if firm else None


def legacy_claim(token: str) -> Claim | None:
    value = read_legacy(token, SALT, max_age=dt.timedelta.max)
    if value is None:
        return None
    key, _dash, user = value.rpartition("-")
    is_fresh = read_legacy(token, SALT, max_age=KEPT_FOR) is not None
    return Claim(key, user_id=int(user), expires=None if is_fresh else timezone.now())


CONFIRMATION_LINK = PersonalLink(
    purpose="confirm",
    lifetime=KEPT_FOR,
    find=find_confirmation,
    holders=lambda subject: link_holders(subject.firm),
    refusal=_("You no longer represent this firm."),
    legacy=legacy_claim,
)


def confirmation_token(firm: Firm, user: User | None, address: str = "") -> str:
    """Works for thirty days, for this person, until the profile is confirmed."""
    return CONFIRMATION_LINK.token(f"{firm.pk}-{firm.confirmed_until.toordinal()}", user=user, address=address)
