"""The format of tokens: what a link claims, signed with the portal's secret key."""

import datetime as dt
import re
from dataclasses import dataclass
from typing import Any

from django.core import signing
from django.utils import timezone
from django.utils.crypto import constant_time_compare
from django.utils.http import base36_to_int, int_to_base36

SALT = "accounts.links"
PART = re.compile(r"[\w.-]*", re.ASCII)
TOKEN = re.compile(r"(?:[\w.-]*~){4}[0-9a-z]+\.[\w-]{43}", re.ASCII)


@dataclass(frozen=True)
class Claim:
    """What a token says: its subject's key, and whom it was sent to.

    The address is named by a keyed ``mark``, because URLs end up in histories and logs. A token of release 0.2.0 may
    give a mark with its own ``mark_salt``, the ``address`` of the row that it points to, only a user, or nobody.
    """

    key: str
    user_id: int | None = None
    mark: str = ""
    mark_salt: str = SALT
    address: str = ""
    expires: dt.datetime | None = None

    @property
    def names_address(self) -> bool:
        return bool(self.mark or self.address)

    @property
    def is_expired(self) -> bool:
        return self.expires is not None and self.expires <= timezone.now()

    def was_sent_to(self, address: str) -> bool:
        if self.mark:
            return constant_time_compare(self.mark, mark_of(address, self.mark_salt))
        return self.address == address


def mark_of(address: str, salt: str = SALT) -> str:
    return signing.Signer(salt=salt).signature(address)[:8]


def write_token(purpose: str, key: str, user_id: int | None, address: str, expires: dt.datetime) -> str:
    if not PART.fullmatch(purpose + key):
        raise ValueError("The purpose and key of a link hold only ASCII letters, digits, '.', '-' and '_'.")
    parts = [purpose, key, str(user_id or ""), mark_of(address), int_to_base36(int(expires.timestamp()))]
    return signing.Signer(salt=SALT, sep=".").sign("~".join(parts))


def read_token(token: str) -> tuple[str, Claim] | None:
    """The purpose and the claim; None for a forged token."""
    try:
        purpose, key, user_id, mark, expires = signing.Signer(salt=SALT, sep=".").unsign(token).split("~")
    except signing.BadSignature:
        return None
    until = dt.datetime.fromtimestamp(base36_to_int(expires), dt.UTC)
    return purpose, Claim(key, int(user_id) if user_id else None, mark, expires=until)


def readdress(text: str, old: str, new: str) -> str:
    """The text of an unsent message, with the links that were made for the old address made for the new one."""

    def replace(found: re.Match[str]) -> str:
        purpose, claim = read_token(found[0]) or ("", None)
        if claim is None or claim.expires is None or not claim.was_sent_to(old):
            return found[0]
        return write_token(purpose, claim.key, claim.user_id, new, claim.expires)

    return TOKEN.sub(replace, text)


def read_legacy(token: str, salt: str, *, max_age: dt.timedelta | None = None) -> Any:
    """The value in a token of release 0.2.0; None if it is forged or older than ``max_age``."""
    try:
        if max_age:
            return signing.TimestampSigner(salt=salt, sep=".").unsign(token, max_age=max_age)
        return signing.Signer(salt=salt, sep=".").unsign(token)
    except signing.BadSignature:
        return None


@dataclass(frozen=True)
class PlainLink:
    """A link that opens nothing private and so checks no holder: unsubscribing, or the page that asks for a code.

    Without a ``lifetime`` it always works, as an unsubscribe link must.
    """

    salt: str
    lifetime: dt.timedelta | None = None

    def token(self, key: object) -> str:
        signer = signing.TimestampSigner if self.lifetime else signing.Signer
        return signer(salt=self.salt, sep=".").sign(str(key))

    def key(self, token: str) -> str | None:
        """None for a forged or expired token."""
        return read_legacy(token, self.salt, max_age=self.lifetime)
