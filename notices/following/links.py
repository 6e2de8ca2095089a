"""The signed links of a follower: for the code's page, for all that it follows, and for ending it."""

import datetime as dt
import uuid

from django.utils.crypto import salted_hmac
from django.utils.translation import gettext_lazy as _

from accounts.links import Claim, PersonalLink, PlainLink, read_legacy
from notices.models import Follower

CODE_FOR, MINE_FOR = dt.timedelta(hours=1), dt.timedelta(days=180)


def id_of(contact: str) -> uuid.UUID:
    """The number of an address: the same for good, and nobody without the portal's key can work it out."""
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
    refusal=_("This link was sent to an address that has since been changed."),
)
CODE, STOP = PlainLink("notices.follow-code", CODE_FOR), PlainLink("notices.follow-stop")


def code_token(follower: Follower) -> str:
    """Of the page where the code is typed. It proves nothing."""
    return CODE.token(follower.pk.hex)


def find_coded(token: str) -> Follower | None:
    """None also if the address has changed since the code was sent: the page shows the address."""
    key = CODE.key(token)
    follower = Follower.objects.filter(pk=key).first() if key else None
    return follower if follower and (follower.code_sent_at or id_of(follower.contact) == follower.pk) else None


def mine_token(follower: Follower) -> str:
    """Only for the address itself, or for who proved it: its holder follows and ends in its name."""
    return MINE.token(follower.pk.hex, address=follower.contact)


def stop_token(follower: Follower, topic: str = "") -> str:
    """Works for good, for one topic or for all: nobody should have to sign in to be left alone."""
    return STOP.token(f"{follower.pk.hex}{topic}")


def find_stopping(token: str) -> tuple[uuid.UUID, str] | None:
    """The number of the follower and the topic, which is empty for all; None for a forged link."""
    text = STOP.key(token)
    return (uuid.UUID(text[:32]), text[32:]) if text else None
