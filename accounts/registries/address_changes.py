"""A verified change of email address or mobile number reaches every app, and the messages still in the outbox."""

import dataclasses
from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Q, QuerySet

from accounts.domain.link_tokens import readdress
from accounts.models import EarlierAddress, User, placeholder_address
from accounts.notifications.message_kinds import NOTICE
from persian.names import is_compatible_name, is_same_name
from post.models import Message


@dataclass(frozen=True)
class AddressChange:
    """``old`` was verified as the user's and no longer is; ``new`` is the verified address of the same type.

    ``new`` is empty if staff removed the address or typed one that is not verified yet. The change is then reported
    a second time once there is a new one. ``fallback`` is set if the address was deleted: rows wait at the account's
    placeholder, and go from there to the next address that is verified. ``successor`` is the name of the person who
    takes the address over, if known.

    An office's address may already be a successor's. Handlers pick the user's rows with ``select()`` or ``named()``,
    which collect the others in ``left_behind``. If there are any, messages and subscriptions that name nobody stay too.
    """

    user: User
    old: str
    new: str
    fallback: str = ""
    successor: str = ""
    left_behind: list[Any] = dataclasses.field(default_factory=list, compare=False)

    @property
    def is_email(self) -> bool:
        return "@" in self.old

    @property
    def contact(self) -> str:
        """The new value for a column that takes either type of address; empty while there is none."""
        return self.new or self.fallback

    @property
    def names(self) -> list[str]:
        return [self.user.full_name, *self.user.former_names]

    def is_own_name(self, name: str) -> bool:
        """A successor may have put her name on the account; then only its other names count."""
        names = [own for own in self.names if not is_same_name(own, self.successor)]
        if names and self.successor and is_same_name(self.successor, name):
            return False
        return any(is_compatible_name(own, name) for own in names or self.names)

    def select(self, rows: QuerySet[Any], is_own: Callable[[Any], bool]) -> QuerySet[Any]:
        """The user's own among ``rows``, which are at the old address."""
        others = [row for row in rows if not is_own(row)]
        self.left_behind.extend(others)
        return rows.exclude(pk__in=[row.pk for row in others])

    def named(self, rows: QuerySet[Any], name_field: str, field: str = "contact") -> QuerySet[Any]:
        """The rows with the old address in ``field`` that are in no other person's name."""
        return self.select(rows.filter(**{field: self.old}), lambda row: self.is_own_name(getattr(row, name_field)))

    def move(self, rows: QuerySet[Any], field: str) -> int:
        """Replace the old address in this column, once there is a new one. Returns the number of rows."""
        return rows.filter(**{field: self.old}).update(**{field: self.new}) if self.new else 0

    def move_contact(self, rows: QuerySet[Any]) -> int:
        """``move()`` for a ``contact`` column, which does not stay at a deleted address either."""
        return rows.filter(contact=self.old).update(contact=self.contact) if self.contact else 0


_handlers: dict[str, Callable[[AddressChange], object]] = {}


def register(name: str, handler: Callable[[AddressChange], object]) -> None:
    """Called in ``AppConfig.ready()``. ``handler(change)`` runs in the transaction of the change and never refuses."""
    _handlers[name] = handler


def handlers() -> dict[str, Callable[[AddressChange], object]]:
    return dict(_handlers)


@transaction.atomic
def follow(user: User, verified: set[str], *, added: Collection[str] = (), successor: str = "") -> None:
    """Report each of the user's former addresses that has not been replaced yet. ``verified``: those of today.

    ``added``: those that have just been verified.
    """
    placeholder = placeholder_address(user.pk)
    if added and user.earlier_addresses.filter(address=placeholder).exists():
        report(AddressChange(user, placeholder, "", fallback=min(added)))
    for earlier in user.earlier_addresses.filter(is_replaced=False).order_by("until"):
        new = next((one for one in verified if ("@" in one) == ("@" in earlier.address)), "")
        holders = User.objects.exclude(pk=user.pk).filter(Q(email=earlier.address) | Q(mobile=earlier.address))
        if earlier.address not in verified:
            is_deleted = (user.email if "@" in earlier.address else user.mobile) in (None, placeholder)
            if is_deleted:
                user.earlier_addresses.get_or_create(address=placeholder)
            fallback = placeholder if is_deleted else ""
            change = AddressChange(user, earlier.address, new, fallback, successor, left_behind=list(holders))
            if not holders:
                report(change)
            move_messages(earlier, new, is_shared=bool(change.left_behind))
        if new:
            earlier.is_replaced = True
            earlier.save(update_fields=["is_replaced"])


def report(change: AddressChange) -> None:
    for handler in handlers().values():
        handler(change)


def move_messages(earlier: EarlierAddress, new: str, *, is_shared: bool = False) -> None:
    """Unsent messages go to the new address, with their links. Without one, delivery drops them.

    Security notices stay with the old address, and a code that was to verify it is dropped. ``is_shared``:
    somebody else uses the old address, so a message that names no account may be theirs.
    """
    old = earlier.address
    then = Q(created_at__lte=earlier.until)
    written = Message.objects.filter(then, author_address=old)
    to_old = Message.objects.filter(to=old).exclude(kind_name=NOTICE.name)
    if not is_shared:
        written.update(author=earlier.user, author_address="")
        to_old.filter(then, owner=None).update(owner=earlier.user)
    to_old.filter(owner=earlier.user).codes().drop(Message.DropReason.ADDRESS_CHANGED)
    unsent = Message.objects.filter(state__in=[Message.State.WAITING, Message.State.FAILED])
    unsent.filter(author=earlier.user, reply_to=old).update(reply_to=new)
    if not new:
        return
    for message in (unsent & to_old).filter(owner=earlier.user):
        texts = {name: readdress(getattr(message, name), old, new) for name in ("body", "attachment")}
        unsent.filter(pk=message.pk).update(to=new, **texts)
