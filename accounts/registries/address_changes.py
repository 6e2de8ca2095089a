"""A verified change of email address or mobile number reaches every app, and the messages still in the outbox."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.db.models import Q, QuerySet

from accounts.domain.link_tokens import readdress
from accounts.models import EarlierAddress, User
from accounts.notifications.message_kinds import NOTICE
from post.models import Message


@dataclass(frozen=True)
class AddressChange:
    """``old`` was verified as the user's and no longer is; ``new`` is the verified address of the same type.

    ``new`` is empty if staff removed the address or typed one that is not verified yet. The change is then reported
    a second time once there is a new one.
    """

    user: User
    old: str
    new: str

    @property
    def is_email(self) -> bool:
        return "@" in self.old

    def move(self, rows: QuerySet[Any], field: str) -> int:
        """Replace the old address in this column, once there is a new one. Returns the number of rows."""
        return rows.filter(**{field: self.old}).update(**{field: self.new}) if self.new else 0


_handlers: dict[str, Callable[[AddressChange], object]] = {}


def register(name: str, handler: Callable[[AddressChange], object]) -> None:
    """Called in ``AppConfig.ready()``. ``handler(change)`` runs in the transaction of the change and never refuses."""
    _handlers[name] = handler


def handlers() -> dict[str, Callable[[AddressChange], object]]:
    return dict(_handlers)


@transaction.atomic
def follow(user: User, verified: set[str]) -> None:
    """Report each of the user's former addresses that has not been replaced yet. ``verified``: those of today."""
    for earlier in user.earlier_addresses.filter(is_replaced=False).order_by("until"):
        new = next((one for one in verified if ("@" in one) == ("@" in earlier.address)), "")
        is_taken = User.objects.exclude(pk=user.pk).filter(Q(email=earlier.address) | Q(mobile=earlier.address))
        if earlier.address not in verified:
            move_messages(earlier, new)
            if not is_taken.exists():
                for handler in _handlers.values():
                    handler(AddressChange(user, earlier.address, new))
        if new:
            earlier.is_replaced = True
            earlier.save(update_fields=["is_replaced"])


def move_messages(earlier: EarlierAddress, new: str) -> None:
    """Unsent messages go to the new address, with their links. Without one, delivery drops them.

    Security notices stay with the old address, and a code that was to verify it is dropped.
    """
    old, then = earlier.address, Q(created_at__lte=earlier.until)
    written = Message.objects.filter(then, author_address=old)
    written.update(author=earlier.user, author_address="")
    to_old = Message.objects.filter(to=old).exclude(kind_name=NOTICE.name)
    to_old.filter(then, owner=None).update(owner=earlier.user)
    to_old.filter(owner=earlier.user).codes().drop(Message.DropReason.ADDRESS_CHANGED)
    if not new:
        return
    unsent = Message.objects.filter(state__in=[Message.State.WAITING, Message.State.FAILED])
    unsent.filter(author=earlier.user, reply_to=old).update(reply_to=new)
    for message in (unsent & to_old).filter(owner=earlier.user):
        texts = {name: readdress(getattr(message, name), old, new) for name in ("body", "attachment")}
        unsent.filter(pk=message.pk).update(to=new, **texts)
