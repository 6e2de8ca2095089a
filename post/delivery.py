"""Emptying the outbox: each due message is claimed, sent, and marked; a failure waits longer and longer."""

import datetime as dt
import logging
import smtplib
from functools import partial

from django.conf import settings
from django.db.models import F
from django.utils import timezone

from post import health, kinds
from post.channels import SENDERS, NoAnswer, can_send_messages, is_enough, message_key, one_mail_line
from post.failures import Fault, fault_of, is_dead_address
from post.gateways.responses import NeedsStaff, own_sentence
from post.models import Message
from post.sms_help import ask_for_help, help_came
from post.tasks import date_check

logger = logging.getLogger(__name__)

LEASE, HOUR = dt.timedelta(minutes=1), dt.timedelta(hours=1)
REST = dt.timedelta(seconds=30)  # of a channel on which nobody answers
WAITS = [dt.timedelta(minutes=minutes) for minutes in (1, 5, 15, 60, 180, 360, 720, 1440)]


def deliver_due(limit=100, resting=None, go_on=lambda: True, channels=tuple(SENDERS)):
    """Send what is due, codes first, then the oldest, at most ``limit``; gives the number sent. Never run by a request.

    ``resting``: until when each channel is left alone, kept by who calls again. ``go_on`` is asked before each message.
    ``channels``: who sends by one alone waits for no other.
    """
    empty_void_secrets()
    resting, sent = {} if resting is None else resting, 0
    with one_mail_line():
        for _turn in range(limit):
            message = next_due(channels, resting) if go_on() else None
            if message is None:
                break
            if claim(message):
                sent += deliver(message, resting)
    return sent


def next_due(channels, resting):
    """Asked anew for each message: a code that was written meanwhile goes before all letters that wait.

    What went to many at once goes after what one person waits for. Codes leave even where the provider's limit for an
    hour is reached.
    """
    now = timezone.now()
    due = Message.objects.due(now).filter(channel__in=[name for name in channels if resting.get(name, now) <= now])
    if code := due.filter(is_bulk__in=[False]).codes().first():  # SQLite uses an index for «in», not for «not»
        return code
    if is_hour_full(now):
        due = due.exclude(channel=Message.Channel.MAIL)
    return due.filter(is_bulk__in=[False]).first() or due.filter(is_bulk__in=[True]).first()


def is_hour_full(now):
    """Whether as many mails left within an hour as ``MAIL_PER_HOUR`` allows; 0 is no limit."""
    if not settings.MAIL_PER_HOUR:
        return False
    sent = Message.objects.filter(channel=Message.Channel.MAIL, sent_at__gt=now - HOUR)
    return sent.count() >= settings.MAIL_PER_HOUR


def claim(message):
    """Take a message for one try: of several workers only one gets it; the lease gives it back if it dies."""
    taken = Message.objects.filter(
        pk=message.pk, state=Message.State.WAITING, next_try_at=message.next_try_at, attempts=message.attempts
    ).update(next_try_at=timezone.now() + LEASE, attempts=F("attempts") + 1, is_in_transit=True)
    message.attempts += taken
    return bool(taken)


def reason_to_drop(message):
    """Why the message must not be sent as things are now; '' if it may leave."""
    if not can_send_messages():
        return Message.DropReason.NO_CHANNEL
    if owner := message.owner:
        if not owner.is_active:
            return Message.DropReason.ACCOUNT_CLOSED
        if message.to not in (owner.email, owner.mobile):
            return Message.DropReason.ADDRESS_CHANGED
    return "" if kinds.still_applies(message) else Message.DropReason.OBSOLETE


def drop(message, reason):
    Message.objects.filter(pk=message.pk).drop(reason)
    release(message)


def release(message: Message) -> None:
    """Undo the claim of a message that was not tried."""
    Message.objects.filter(pk=message.pk).update(is_in_transit=message.is_in_transit, attempts=message.attempts - 1)


def deliver(message, resting):
    """One try. Whatever the channel raises is kept in the row: a failed mail must never stop the next one."""
    try:
        reason = reason_to_drop(message)
        if reason == Message.DropReason.OBSOLETE and date_check.is_in_doubt():
            release(message)  # it may be obsolete only by a wrong date; the lease says when it is checked again
            return 0
        if reason:
            drop(message, reason)
            return 0
        kept = SENDERS[message.channel](message)
    except Exception as error:  # noqa: BLE001  (a mail library may raise anything; the row keeps it)
        logger.warning("message %s not sent: %s", message.pk, type(error).__name__)
        if pauses_channel(message, error):
            resting[message.channel] = timezone.now() + REST
        after_failure(message, error)
        if isinstance(error, NoAnswer):  # a slow gateway must not send the same again and again
            error.when_sent(partial(note_sent, message))
        return 0
    note_sent(message, kept)
    return 1


def pauses_channel(message, error):
    """A retry that is refused for an unclear reason says nothing new, so it never holds up other messages."""
    fault = fault_of(error)
    return (health.blame(message, fault) if message.attempts == 1 else fault) == Fault.CHANNEL


def note_sent(message, kept=None):
    """``kept``: what else the channel said of it, as columns."""
    fields = {"state": Message.State.SENT, "sent_at": timezone.now(), "last_error": "", "sent_as": message_key(message)}
    fields |= {"is_in_transit": False, "drop_reason": ""}
    Message.objects.filter(pk=message.pk).update(**fields | emptied(message) | (kept or {}))
    health.note_success(message)
    if message.channel == Message.Channel.SMS:
        help_came(message)


def emptied(message):
    """What is taken out of a secret message once it waits no longer."""
    return {"body": "", "variables": None} if message.secret_until else {}


def empty_void_secrets():
    """Give up the codes that can no longer be used, and forget them."""
    Message.objects.void().update(state=Message.State.FAILED, body="", variables=None)


def after_failure(message, error):
    """Wait for the next try, or give up after the last one or a refusal for good; staff see both in the outbox.

    No message is given up while its channel is down or staff have something to fix.
    """
    fault = health.blame(message, fault_of(error))
    was_working = health.note_failure(message, fault)
    fields = {"last_error": type(error).__name__, "is_in_transit": isinstance(error, NoAnswer)}
    if not message.secret_until or own_sentence(str(error)):  # a gateway may repeat the text that it refused
        fields["last_error"] = f"{type(error).__name__}: {error}"[:500]
    if isinstance(error, NeedsStaff):
        ask_for_help(message, error)
    if is_enough(error):
        fields["last_error"] = f"limit of the provider: {fields['last_error']}"[:500]
    elif fault == Fault.CHANNEL and isinstance(error, smtplib.SMTPRecipientsRefused):
        fields["last_error"] = f"not the recipient's fault: {fields['last_error']}"[:500]
    is_kept = fault == Fault.SETUP or (fault == Fault.CHANNEL and (is_enough(error) or not was_working))
    if fault.is_final or (message.attempts > len(WAITS) and not is_kept):
        fields |= {"state": Message.State.FAILED, "is_bad_address": fault == Fault.ADDRESS} | emptied(message)
    else:
        wait = WAITS[min(message.attempts, len(WAITS)) - 1]
        fields["next_try_at"] = timezone.now() + (min(wait, HOUR) if is_kept else wait)
    row = Message.objects.filter(pk=message.pk)
    if not row.filter(state=Message.State.WAITING).update(**fields):  # dropped meanwhile: it stays dropped
        row.update(is_in_transit=fields["is_in_transit"])


def came_back(key, why):
    """A letter that was sent and returned counts as given up; gives how many rows there were."""
    return Message.objects.filter(sent_as=key, state=Message.State.SENT).update(
        state=Message.State.FAILED, last_error=why[:500], is_bad_address=is_dead_address(why)
    )


def close(message):
    """Staff have seen to a message that was given up: it waits for nobody any more."""
    return Message.objects.filter(pk=message.pk, state=Message.State.FAILED).update(state=Message.State.CLOSED)


def try_again(message):
    """Put a message that was given up back into the queue, for now. A secret one is gone: its owner asks anew."""
    given_up = Message.objects.filter(pk=message.pk, state__in=[Message.State.FAILED, Message.State.CLOSED])
    return given_up.filter(secret_until__isnull=True).update(
        state=Message.State.WAITING, attempts=0, next_try_at=timezone.now(), is_bad_address=False
    )
