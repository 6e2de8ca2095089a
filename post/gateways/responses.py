"""SMS providers' errors and how they are handled, and the portal's own refusal of an email address.

Each maps to a fixed, translatable sentence and the provider's error code. Staff can thus see why even a one-time code
failed, and keys or texts that a provider echoes never reach the admin.
"""

import re
from collections.abc import Mapping

from django.utils.translation import gettext_noop as _

from post.mail_headers import NO_MAILBOX
from post.stored_texts import display_text


class Later(Exception):  # noqa: N818  (an answer, as ``post.channels.Refused``)
    """A temporary failure of this message."""


class Busy(Later, ConnectionError):  # noqa: N818
    """The provider is unavailable, so other messages are delayed too."""


class NeedsStaff(Exception):  # noqa: N818
    """Needs a change at the provider or in ``.env``. Staff are notified."""


class AccountClosed(NeedsStaff, ConnectionError):  # noqa: N818
    """Like ``NeedsStaff``, but affects every message."""


SENTENCES = (
    SILENT := _("The SMS provider did not answer."),
    UNTRUSTED := _(
        "The SMS provider's TLS certificate could not be verified: check this computer's date and root certificates."
    ),
    UNREADABLE := _("The SMS provider's answer cannot be read."),
    BUSY := _("The SMS provider takes nothing at present."),
    TOO_MANY := _("The SMS provider's limit for this time is reached."),
    NOT_SENT := _("The SMS provider could not send it."),
    UNKNOWN := _("The SMS provider refused it."),
    NUMBER := _("The SMS provider does not take this number."),
    TEXT := _("The SMS provider does not take this text."),
    FILTERED := _("The text has a word that the SMS provider filters."),
    EMPTY := _("The SMS account is empty: top it up."),
    KEY := _("The SMS provider does not take the name or the key: correct SMS_USER and SMS_KEY."),
    ACCOUNT := _("The SMS account is closed or not complete: ask the provider."),
    PLACE := _("The SMS provider does not let this server in: allow its IP address in the provider's panel."),
    SENDER := _("The SMS provider does not send from this line: correct SMS_SENDER."),
    TEMPLATE := _("The template for one-time codes does not fit or is not approved: correct SMS_CODE_TEMPLATE."),
    LINKS := _("This SMS line may not send links: ask the provider."),
    OPT_OUT := _("This SMS line requires opt-out words in every text: use a service line in SMS_SENDER."),
    AWAY := _("It did not reach the telephone."),
    BLOCKED := _("The person takes no SMS from this line."),
    STOPPED := _("It was stopped on its way."),
    NO_MAILBOX,
)
SAID = re.compile(r"(?:\w+: )?(.+?)( \(-?\d{1,3}\))?")  # three digits cannot leak a one-time code

Meaning = tuple[type[Exception], str]


def refusal(meanings: Mapping[int, Meaning], number: int) -> Exception:
    """The exception for a provider's error code. Unknown codes count as temporary."""
    kind, sentence = meanings.get(number, (Later, UNKNOWN))
    return kind(f"{sentence} ({number})")


def own_sentence(text: str) -> str:
    """The known sentence in an error text, without exception name and code; otherwise ''."""
    found = SAID.fullmatch(text)
    return found[1] if found and found[1] in SENTENCES else ""


def in_words_of_the_reader(error: str) -> str:
    """Translate a stored outbox error if it is a known sentence."""
    sentence = own_sentence(error)
    found = SAID.fullmatch(error)
    return display_text(sentence) + (found[2] or "") if sentence and found else error
