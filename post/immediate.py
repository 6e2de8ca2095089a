"""Send alerts without the worker, which may be what failed. They are still recorded in the outbox."""

import logging
from typing import Any

from django.db import DatabaseError
from django.utils import timezone

from core import maintenance
from post.channels import can_send_messages, one_mail_line, send_mail
from post.delivery import LEASE, after_failure, claim, note_sent
from post.failures import is_of_channel
from post.models import Message
from post.services import put

logger = logging.getLogger(__name__)


def send_at_once(letters: list[Message], lines: list[Any]) -> int:
    """Send messages from ``post.services.message()`` over the first working connection; return the number sent.

    None means the default mail server. Unsent messages stay in the outbox for the worker. Works without a database.
    """
    rows = [row for letter in letters if (row := write(letter))]
    left = [row for row in rows if row.state == Message.State.SENT]
    waiting = [row for row in rows if row.state == Message.State.WAITING]
    for line in lines if can_send_messages() else filter(None, lines):
        with one_mail_line(line):
            left += send_over(waiting)
        waiting = [row for row in waiting if row not in left]
    return len(left)


def write(letter: Message) -> Message | None:
    """Save and claim the message before the worker sees it. Returns it unsaved if the database is unavailable.

    Returns None for an existing message whose retry is not due.
    """
    if maintenance.is_resting():
        return letter
    now = timezone.now()
    letter.attempts = 1
    letter.next_try_at = now + LEASE
    try:
        row = put(letter)
        is_ours = row.next_try_at == letter.next_try_at or (row.next_try_at <= now and claim(row))
    except DatabaseError:
        return letter
    return row if is_ours or row.state == Message.State.SENT else None


def send_over(letters: list[Message]) -> list[Message]:
    """Return the accepted messages. Gives up on a server that does not respond."""
    left = []
    for letter in letters:
        try:
            send_mail(letter)
        except Exception as error:  # noqa: BLE001  (a mail library may raise anything; the next server is asked)
            logger.warning(("a monitoring alert was not sent: %s"), type(error).__name__)
            note(letter, lambda letter=letter, error=error: after_failure(letter, error))
            if is_of_channel(error):
                break
        else:
            left.append(letter)
            note(letter, lambda letter=letter: note_sent(letter))
    return left


def note(letter: Message, write_down: Any) -> None:
    """Record the result, if the message was saved."""
    try:
        if letter.pk:
            write_down()
    except DatabaseError:
        logger.warning("the outbox could not be written")
