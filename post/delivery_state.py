"""What has become of queued messages, for pages that say whether somebody was told."""

import enum
from collections.abc import Iterable

from post.models import Message


class DeliveryState(enum.StrEnum):
    """The best first."""

    SENT = "sent"
    RESOLVED = "resolved"
    WAITING = "waiting"
    FAILED = "failed"


OF_MESSAGE = {
    Message.State.SENT: DeliveryState.SENT,
    Message.State.CLOSED: DeliveryState.RESOLVED,
    Message.State.WAITING: DeliveryState.WAITING,  # also while it is in transit: the attempt may yet fail
    Message.State.FAILED: DeliveryState.FAILED,  # also if it left and bounced
    Message.State.DROPPED: DeliveryState.FAILED,
}
UNDELIVERED = (Message.State.FAILED, Message.State.CLOSED, Message.State.DROPPED)


def best_state(message_states: Iterable[str]) -> DeliveryState:
    """Of the messages to one firm: it was told if any of its people was."""
    return min((OF_MESSAGE[Message.State(state)] for state in message_states), key=list(DeliveryState).index)
