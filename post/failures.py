"""Whose fault a failed attempt is. Only a refusal that names the recipient's address says anything about it."""

import enum
import re
import smtplib
import socket
import ssl

from post.channels import ADDRESS, Refused, is_enough, reply_in
from post.gateways.responses import NUMBER, NeedsStaff, own_sentence
from post.mail_headers import NO_MAILBOX

PERMANENT = range(500, 600)
STATUS = re.compile(r"(?<![\d.])[45]\.(\d{1,3}\.\d{1,3})(?!\.?\d)")  # the enhanced status code of RFC 3463
TOO_LARGE = 552
OF_THE_SENDER = {"1.7", "1.8", "2.252", "7.60"}  # the last two are Exchange's "may not send as"
OF_THE_SERVER = {"3.1", "3.2"}  # its disk is full; it accepts no mail
DISABLED = "2.1"
OF_THE_MAILBOX = {"2.0", "2.1", "2.2"}
OF_THE_CONTENT = {"2.3", "3.4", "6.0", "6.1"}
ABOUT_US = re.compile(r"\b(sender|relay\w*|authenticat\w+|client host)\b(?! recipient table)", re.IGNORECASE)
UNKNOWN_USER = re.compile(
    r"(unknown|no such|invalid) (user|recipient|mailbox)|(user|recipient|mailbox) (unknown|not found|does not exist)"
    r"|(mailbox|account) (is |has been )?disabled",
    re.IGNORECASE,
)
GREYLISTED = re.compile(r"gr[ae]y-?list", re.IGNORECASE)
SESSION_CODES = {421, 530}  # the server is closing; it wants TLS or a password
CONNECTION_ERRORS = (smtplib.SMTPException, TimeoutError, ConnectionError, socket.gaierror, ssl.SSLError)


class Fault(enum.Enum):
    ADDRESS = "nobody receives at this address"
    CONTENT = "this message will never be accepted"
    TEMPORARY = "this message may pass later, and others pass now"
    UNCLEAR = "the recipient was refused, and only other recipients can show whose fault that is"
    SETUP = "messages of this sort pass once staff have fixed something"
    CHANNEL = "the next message would fail too"

    @property
    def is_final(self) -> bool:
        return self in (Fault.ADDRESS, Fault.CONTENT)


def fault_of(error: Exception) -> Fault:
    if is_enough(error):
        return Fault.CHANNEL
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        return fault_of_recipient(*reply_in(error))
    if isinstance(error, smtplib.SMTPDataError | smtplib.SMTPSenderRefused):
        classify = fault_of_content if isinstance(error, smtplib.SMTPDataError) else fault_of_sender
        return classify(*reply_in(error))
    if isinstance(error, Refused):
        return Fault.ADDRESS if own_sentence(str(error)) in (NUMBER, NO_MAILBOX) else Fault.CONTENT
    if isinstance(error, CONNECTION_ERRORS):
        return Fault.CHANNEL
    return Fault.SETUP if isinstance(error, NeedsStaff) else Fault.TEMPORARY


def is_about_content(code: int, text: str) -> bool:
    return status_in(text) in OF_THE_CONTENT or (code == TOO_LARGE and "size" in text.lower())


def fault_of_content(code: int, text: str) -> Fault:
    """Classify a reply to DATA. A filter refuses every copy of a notice, so many refusals prove no outage."""
    if code in SESSION_CODES or status_in(text) in OF_THE_SENDER | OF_THE_SERVER:
        return Fault.CHANNEL
    return Fault.CONTENT if code in PERMANENT and is_about_content(code, text) else Fault.TEMPORARY


def fault_of_sender(code: int, text: str) -> Fault:
    """Classify a reply to MAIL FROM, which is the same for all messages apart from their size."""
    if is_about_content(code, text):
        return fault_of_content(code, text)
    return Fault.TEMPORARY if GREYLISTED.search(text) else Fault.CHANNEL


def fault_of_recipient(code: int, text: str) -> Fault:
    """Of a reply to RCPT TO. Postfix also reports there that it refuses the sender, the client or relaying."""
    status = status_in(text)
    words = ADDRESS.sub("", text)
    if GREYLISTED.search(words):
        return Fault.TEMPORARY
    if is_about_content(code, words):
        return fault_of_content(code, words)
    if code in SESSION_CODES or status in OF_THE_SENDER or ABOUT_US.search(words):
        return Fault.CHANNEL
    is_unknown = status in ("", "0.0", "5.0") and bool(UNKNOWN_USER.search(words))
    if status.startswith("1.") or status == DISABLED or is_unknown:
        return Fault.ADDRESS if code in PERMANENT else Fault.TEMPORARY
    return Fault.TEMPORARY if status in OF_THE_MAILBOX else Fault.UNCLEAR


def is_dead_address(report: str) -> bool:
    """Of a bounce, given its status and diagnostic code."""
    status = STATUS.search(report)
    is_temporary = status is not None and status[0].startswith("4")
    return not is_temporary and fault_of_recipient(550, report) == Fault.ADDRESS


def status_in(text: str) -> str:
    """``1.1`` of ``5.1.1``; '' if the server gives none."""
    found = STATUS.search(text)
    return found[1] if found else ""


def is_of_channel(error: Exception) -> bool:
    return fault_of(error) == Fault.CHANNEL
