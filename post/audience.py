"""Track who was notified of a subject, so that each is notified once of a change or cancellation."""

import hashlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any, Protocol

from django.contrib.auth import get_user_model
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Q
from django.utils import translation

from post.kinds import Kind
from post.models import Message, MessageQuerySet, reference_to
from post.outcome import Outcome, best_address, queue
from post.services import written

State = Message.State
Reason = Message.DropReason


class Contactable(Protocol):
    """The contact fields of the user model, which this package cannot import."""

    email: Any
    mobile: Any


@dataclass(frozen=True)
class Addressee:
    """One person who was written to about a subject, with today's address.

    ``was_told`` is False if none of their messages ever left. ``facts`` are those of their latest message.
    """

    user: AbstractBaseUser | None
    address: str
    language: str
    was_told: bool
    facts: dict[str, Any]
    identity: str


def messages_about(about: Any, kinds: Iterable[Kind], legacy: Q | None = None) -> MessageQuerySet:
    """``legacy`` selects, by their keys, the messages that were queued before messages named their subject."""
    wanted = Q(about=reference_to(about), kind_name__in=[kind.name for kind in kinds])
    return Message.objects.filter(wanted | (legacy & Q(kind_name="")) if legacy else wanted)


def audience(about: Any, kinds: Iterable[Kind], *, legacy: Q | None = None, per: str = "") -> list[Addressee]:
    """Everybody who got or was about to get a message of these kinds. Closed accounts are left out. Two queries.

    ``per`` names a fact, such as ``"firm"``: a person who was written to for two firms is then listed twice.
    """
    rows = messages_about(about, kinds, legacy).exclude(to__endswith=".invalid").select_related("owner")
    found = [row for row in rows.defer("body", "attachment").order_by("pk") if row.has_left or is_owed(row)]
    accounts = accounts_at({row.to for row in found if row.owner is None})
    people: dict[str, Addressee] = {}
    for row in found:
        user = row.owner or accounts.get(row.to)
        facts = row.facts or {}
        if user is not None and not user.is_active:
            continue
        identity = f"{user.pk if user else row.to}/{facts.get(per, '')}"
        was_told = row.has_left or (identity in people and people[identity].was_told)
        address, language = (current_address(user, row.to), user.language) if user else (row.to, row.language)
        people[identity] = Addressee(user, address, language, was_told, facts, identity)
    return list(people.values())


def is_owed(message: Message) -> bool:
    """Not so if it was dropped because the recipient was no longer entitled to it."""
    return message.state != State.DROPPED or message.drop_reason in (Reason.SUPERSEDED, Reason.CANCELLED)


def accounts_at(addresses: set[str]) -> dict[str, Any]:
    """The accounts that verified these addresses."""
    if not addresses:
        return {}
    by_email = Q(email__in=addresses, emailaddress__email__in=addresses, emailaddress__verified=True)
    users: Any = get_user_model().objects.filter(by_email | Q(mobile__in=addresses, is_mobile_verified=True))
    return {address: user for user in users for address in (user.email, user.mobile) if address in addresses}


def current_address(user: Contactable, earlier: str) -> str:
    """The account's address today, on the same channel if that can be reached."""
    return best_address([user.email, user.mobile] if "@" in earlier else [user.mobile, user.email])


@transaction.atomic
def announce(
    about: Any,
    kinds: Iterable[Kind],
    *,
    version: object,
    make: Callable[[Addressee, str], Message | None],
    legacy: Q | None = None,
    per: str = "",
    limit: int | None = None,
) -> Outcome:
    """Tell the audience of a change, once for each ``version``. Unsent messages of these kinds are dropped as outdated.

    ``make(addressee, key)`` runs in the addressee's language and returns a message with this key, ``about`` and one of
    the ``kinds``, or None. Whoever was not told yet needs a new invitation after a move, and nothing after a
    cancellation. With ``limit`` a background job calls again until nothing more is queued.
    """
    kinds = list(kinds)
    prefix = f"update/{digest(f'{reference_to(about)}/{version}')}/"
    outdated = messages_about(about, kinds, legacy).exclude(key__startswith=prefix)
    outdated.filter(state__in=[State.WAITING, State.FAILED]).drop(Reason.SUPERSEDED)
    people = {prefix + digest(one.identity): one for one in audience(about, kinds, legacy=legacy, per=per)}
    known = written(people)
    made: list[Message] = []
    for key, person in people.items():
        if len(made) == limit:
            break
        if key not in known:
            with translation.override(person.language):
                made += filter(None, [make(person, key)])
    return queue(made) + Outcome(repeated=len(known))


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:20]
