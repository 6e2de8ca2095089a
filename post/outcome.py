"""What was really queued and who cannot be reached, for the page that reports it."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.contrib import messages
from django.http import HttpRequest
from django.utils.functional import lazy
from django.utils.text import get_text_list
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from persian.digits import localised
from post.channels import can_send_mail, can_send_messages, can_send_sms, has_both_channels
from post.models import Message
from post.services import send_missing, written

MOST_NAMED = 10
NOT_SENT = gettext_lazy("No email or SMS is set up, so tell the people concerned yourself.")


@dataclass(frozen=True)
class Outcome:
    """``queued``: new messages. ``repeated``: those the outbox already held. ``unreachable``: names, not addresses."""

    queued: int = 0
    repeated: int = 0
    unreachable: tuple[str, ...] = ()

    def __add__(self, other: Outcome) -> Outcome:
        names = tuple(dict.fromkeys(self.unreachable + other.unreachable))
        return Outcome(self.queued + other.queued, self.repeated + other.repeated, names)

    @property
    def reached(self) -> int:
        return self.queued + self.repeated

    @property
    def queued_text(self) -> str:
        if not can_send_messages():
            return str(NOT_SENT)
        if not self.queued:
            return _("No new message was queued.") if self.repeated else _("No message was sent.")
        text = ngettext("%(count)s message was queued.", "%(count)s messages were queued.", self.queued)
        return text % {"count": localised(self.queued)}

    @property
    def unreachable_text(self) -> str:
        if not self.unreachable:
            return ""
        names = list(self.unreachable[:MOST_NAMED])
        if more := len(self.unreachable) - len(names):
            names.append(_("%(count)s more") % {"count": localised(more)})
        return _("Cannot be reached by email or SMS: %(names)s.") % {"names": get_text_list(names, _("and"))}

    def report(self, request: HttpRequest) -> None:
        """Show both sentences on the next page."""
        if not can_send_messages():
            messages.info(request, self.queued_text)
            return
        messages.add_message(request, messages.SUCCESS if self.reached else messages.WARNING, self.queued_text)
        if self.unreachable:
            messages.warning(request, self.unreachable_text)


def can_reach(address: str | None) -> bool:
    """Whether a message to this address can leave: an email needs a mail server, and an SMS a gateway."""
    if not address or address.endswith(".invalid"):
        return False
    return can_send_mail() if "@" in address else can_send_sms()


def best_address(addresses: Iterable[str | None]) -> str:
    """The first address that can be reached; failing that, the first one."""
    return max(filter(None, addresses), key=can_reach, default="")


def if_sent(promise: object, otherwise: object = "") -> str:
    """A sentence that promises a message, or ``otherwise`` in a portal without email and SMS."""
    return str(promise if can_send_messages() else otherwise)


def if_all_sent(promise: object, otherwise: object = "") -> str:
    """A sentence that promises everybody a message, or ``otherwise`` if email or SMS is missing."""
    return str(promise if has_both_channels() else otherwise)


if_sent_lazy = lazy(if_sent, str)
if_all_sent_lazy = lazy(if_all_sent, str)


def queue(made: Iterable[Message | None], *, unreachable: Iterable[object] = ()) -> Outcome:
    """Put messages into the outbox and count them. Two queries.

    ``unreachable``: the people or firms for whom the caller found no address that passes ``can_reach``.
    """
    by_key = {message.key: message for message in made if message is not None}
    known = written(by_key) if by_key else set()
    new = [message for key, message in by_key.items() if key not in known]
    send_missing(new)
    return Outcome(len(new), len(known), tuple(dict.fromkeys(map(str, unreachable))))
