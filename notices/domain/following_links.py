"""A follower's signed links for verifying, managing and ending subscriptions."""

import datetime as dt
import uuid

from django.utils.crypto import salted_hmac
from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, PersonalLink, PlainLink, read_legacy
from notices.models import Follower

CODE_FOR = dt.timedelta(hours=1)
MINE_FOR = dt.timedelta(days=180)


def id_of(contact: str) -> uuid.UUID:
    """A stable id for an address, unguessable without the secret key."""
    return uuid.UUID(bytes=salted_hmac("notices.follower", contact, algorithm="sha256").digest()[:16])


def find_follower(key: str) -> Follower | None:
    return Follower.objects.filter(pk=key, confirmed_at__isnull=False).first()


def legacy_claim(token: str) -> Claim | None:
    """Release 0.2.0 signed the ID, which names the address for as long as the follower has not changed it."""
    key = read_legacy(token, "notices.follows", max_age=MINE_FOR)
    if key is None:
        return None
    follower = find_follower(key)
    return Claim(key, address=follower.contact if follower and id_of(follower.contact) == follower.pk else "")


MINE = PersonalLink(
    purpose="follows",
    lifetime=MINE_FOR,
    find=find_follower,
    holders=lambda follower: [follower.contact],
    legacy=legacy_claim,
    refusal=_("This link was sent to an email or mobile number that has since been changed."),
)
CODE = PlainLink("notices.follow-code", CODE_FOR)
STOP = PlainLink("notices.follow-stop")


def code_token(follower: Follower) -> str:
    """The token of the code entry page. It does not verify the address."""
    return CODE.token(follower.pk.hex)


def find_coded(token: str) -> Follower | None:
    """None also if the address has changed since the code was sent: the page shows the address."""
    key = CODE.key(token)
    follower = Follower.objects.filter(pk=key).first() if key else None
    return follower if follower and (follower.code_sent_at or id_of(follower.contact) == follower.pk) else None


def mine_token(follower: Follower) -> str:
    """Grants control of the subscriptions, so give it only to the address or its verified owner."""
    return MINE.token(follower.pk.hex, address=follower.contact)


def stop_token(follower: Follower, topic: str = "") -> str:
    """Never expires: unsubscribing from one topic or all must not need a sign-in."""
    return STOP.token(f"{follower.pk.hex}{topic}")


def find_stopping(token: str) -> tuple[uuid.UUID, str] | None:
    """The number of the follower and the topic, which is empty for all; None for a forged link."""
    text = STOP.key(token)
    return (uuid.UUID(text[:32]), text[32:]) if text else None
