"""Links that act for a person: each use checks that this person may still do it."""

import datetime as dt
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.db import models
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.link_tokens import Claim, read_token, write_token
from accounts.domain.links.codes import is_verified_here
from accounts.domain.verified_addresses import proved_addresses
from accounts.models import EarlierAddress, User
from post.audience import accounts_at


class Refusal(models.TextChoices):
    INVALID = "invalid", _("This link is incomplete or no longer valid.")
    GONE = "gone", _("The item this link points to no longer exists.")
    EXPIRED = "expired", _("This link has expired.")
    CLOSED = "closed", _("The account that this link was sent to has been closed.")
    MOVED = "moved", _("This link was sent to an email or mobile number that has since been changed.")
    NOT_ENTITLED = "not_entitled", _("The person this link was sent to no longer has access to this page.")
    UNNAMED = "unnamed", _("This link is from an older message. Please confirm who you are first.")


class LinkRefusedError(Exception):
    """``text`` says why, in the reader's language. ``holders`` may use the link once they have shown who they are."""

    def __init__(self, reason: Refusal, text: Any = "", holders: Iterable[Holder] = ()) -> None:
        super().__init__(reason.value)
        self.reason = reason
        self.text = text or reason.label
        self.holders = list(holders)


@dataclass(frozen=True)
class Holder:
    """A person at one of their addresses; ``user`` is None for somebody without an account."""

    user: User | None
    address: str


@dataclass(frozen=True)
class OpenedLink:
    """What a link leads to, and for whom it acts in this request."""

    subject: Any
    user: User | None
    address: str
    key: str
    token: str


@dataclass(frozen=True, kw_only=True)
class PersonalLink:
    """One purpose of links.

    ``find(key)`` returns the subject, or None. ``holders(subject)`` returns who may use such a link today: users,
    addresses, or objects with ``user`` and ``address``. ``refusal`` tells everybody else why they may not.
    ``legacy(token)`` reads a token of release 0.2.0. With ``sent_at(subject)``, a link opens although its address is
    on an account that was closed before then; its page must refuse that address.
    """

    purpose: str
    lifetime: dt.timedelta
    find: Callable[[str], Any]
    holders: Callable[[Any], Iterable[Any]]
    refusal: Any = ""
    legacy: Callable[[str], Claim | None] | None = None
    sent_at: Callable[[Any], dt.datetime | None] = lambda _subject: None

    def token(
        self, key: object, *, user: User | None = None, address: str = "", expires: dt.datetime | None = None
    ) -> str:
        """For the ``address`` that the link is sent to; by default the user's email, else their mobile number."""
        address = address or (user.get_username() if user else "")
        if not address:
            raise ValueError("A personal link names a user or an address.")
        user_id = user.pk if user and address in (user.email, user.mobile) else None
        return write_token(self.purpose, str(key), user_id, address, expires or timezone.now() + self.lifetime)

    def open(self, token: str, request: HttpRequest | None = None) -> OpenedLink:
        """Raises LinkRefusedError, unless the link's holder is entitled or the visitor is."""
        claim = self.claim_of(token)
        if claim is None:
            raise LinkRefusedError(Refusal.INVALID)
        subject = self.find(claim.key)
        if subject is None:
            raise LinkRefusedError(Refusal.GONE)
        holders = as_holders(self.holders(subject))
        holder = self.named_holder(claim, holders) or (visitor_among(holders, request) if request else None)
        if holder is None:
            reason = reason_for(claim, holders)
            raise LinkRefusedError(reason, self.refusal if reason == Refusal.NOT_ENTITLED else "", holders)
        if holder.user is None and is_of_closed_account(holder.address, since=self.sent_at(subject)):
            raise LinkRefusedError(Refusal.CLOSED)
        return OpenedLink(subject, holder.user, holder.address, claim.key, token)

    def claim_of(self, token: str) -> Claim | None:
        if found := read_token(token):
            return found[1] if found[0] == self.purpose else None
        return self.legacy(token) if self.legacy else None

    def named_holder(self, claim: Claim, holders: list[Holder]) -> Holder | None:
        if claim.is_expired:
            return None
        if claim.user_id:
            holders = [holder for holder in holders if holder.user and holder.user.pk == claim.user_id]
        if claim.names_address:
            return next((holder for holder in holders if claim.was_sent_to(holder.address)), None)
        if not (claim.user_id and holders):
            return None
        # A token of 0.2.0 names the user but not the address, so it may be in a mailbox that they have given up.
        moved = EarlierAddress.objects.filter(user_id=claim.user_id, until__gt=timezone.now() - self.lifetime)
        return None if moved.exists() else holders[0]


def as_holders(people: Iterable[Any]) -> list[Holder]:
    """One holder for each address of each person. Closed accounts hold nothing."""
    found = []
    for person in people:
        if person is None or isinstance(person, str):
            user = None
            addresses = [person]
        else:
            user = person if isinstance(person, User) else person.user
            addresses = [*((user.email, user.mobile) if user else ()), getattr(person, "address", "")]
            addresses += getattr(person, "addresses", ())
        if user is None or user.is_active:
            found += [Holder(user, address) for address in dict.fromkeys(addresses) if address]
    return found


def is_of_closed_account(address: str, since: dt.datetime | None = None) -> bool:
    """Learners, followers and others who are known by an address lose their links with the account that verified it."""
    closed = [user for user in accounts_at({address}).values() if not user.is_active]
    return any(since is None or user.closed_at is None or user.closed_at >= since for user in closed)


def visitor_among(holders: list[Holder], request: HttpRequest) -> Holder | None:
    """The holder who is signed in, or who entered a code in this browser."""
    user = request.user
    if user.is_authenticated:
        if own := next((holder for holder in holders if holder.user == user), None):
            return own
        verified = proved_addresses(user)
        if own := next((holder for holder in holders if holder.user is None and holder.address in verified), None):
            return own
    return next((holder for holder in holders if is_verified_here(request, holder.address)), None)


def reason_for(claim: Claim, holders: list[Holder]) -> Refusal:
    if claim.is_expired:
        return Refusal.EXPIRED
    if not (claim.user_id or claim.names_address):
        return Refusal.UNNAMED
    if any(holder.user and holder.user.pk == claim.user_id for holder in holders):
        return Refusal.MOVED
    if claim.user_id and not User.objects.filter(pk=claim.user_id, is_active=True).exists():
        return Refusal.CLOSED
    return Refusal.NOT_ENTITLED
