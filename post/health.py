"""How each channel has fared lately: noted by the worker after each attempt, read by the monitor."""

import datetime as dt
from dataclasses import dataclass

from django.db.models import F
from django.utils import timezone

from post.failures import Fault
from post.models import ChannelState, Message

MOST_FAULTS = 3  # attempts in a row that failed by the channel's fault
MOST_FAILURES = 5  # messages in a row that failed for whatever reason


def note_failure(message: Message, fault: Fault) -> bool:
    """Returns whether the channel was working until this attempt."""
    state, _is_new = ChannelState.objects.get_or_create(channel=message.channel)
    ChannelState.objects.filter(pk=state.pk).update(
        faults=F("faults") + int(fault == Fault.CHANNEL),
        failures=F("failures") + int(message.attempts == 1),
        failing_since=state.failing_since or timezone.now(),
    )
    return state.faults == 0


def note_success(message: Message) -> None:
    """After an outage the messages that it held up leave at once, whenever their next attempt was due."""
    state = ChannelState.objects.filter(channel=message.channel)
    if state.filter(faults__gte=MOST_FAULTS).delete()[0]:
        held = Message.objects.filter(channel=message.channel, state=Message.State.WAITING, is_in_transit=False)
        held.filter(attempts__gt=0).update(next_try_at=timezone.now())
    else:
        state.delete()


@dataclass(frozen=True)
class Health:
    """``is_paused``: the server or provider takes nothing. ``is_failing``: recent messages all failed or bounced."""

    is_paused: bool
    is_failing: bool
    since: dt.datetime | None


def health_of(channel: str) -> Health:
    """Two queries."""
    state = ChannelState.objects.filter(channel=channel).first() or ChannelState()
    accepted = Message.objects.filter(channel=channel, sent_at__isnull=False).order_by("-sent_at")
    latest = list(accepted.values_list("state", "sent_at")[:MOST_FAILURES])
    all_bounced = len(latest) == MOST_FAILURES and all(one == Message.State.FAILED for one, _at in latest)
    since = state.failing_since or (latest[-1][1] if all_bounced else None)
    return Health(state.faults >= MOST_FAULTS, state.failures >= MOST_FAILURES or all_bounced, since)
