"""What a provider of SMS may answer, and what follows from it.

Each refusal is said in a sentence of this list, with the provider's own number behind it. So staff may read why even a
one-time code did not leave, in their language, and nothing that a provider repeats (a key, a text) gets to the desk.
"""

import re
from collections.abc import Mapping

from django.utils.translation import gettext_noop as _

from post.stored_texts import display_text


class Later(Exception):  # noqa: N818  (an answer, as ``post.channels.Refused``)
    """This message may pass at another time."""


class Busy(Later, ConnectionError):  # noqa: N818
    """Nothing passes at present: all others wait a moment too."""


class NeedsStaff(Exception):  # noqa: N818
    """It passes once somebody changed something, at the provider or in ``.env``: staff are told."""


class AccountClosed(NeedsStaff, ConnectionError):  # noqa: N818
    """The same for whatever is sent."""


SENTENCES = (
    SILENT := _("The SMS provider did not answer."),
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
)
SAID = re.compile(r"(?:\w+: )?(.+?)( \(-?\d{1,3}\))?")  # a number that long is no code that opens a door

Meaning = tuple[type[Exception], str]


def refusal(meanings: Mapping[int, Meaning], number: int) -> Exception:
    """What to raise for this number; one that no documentation knows may pass later."""
    kind, sentence = meanings.get(number, (Later, UNKNOWN))
    return kind(f"{sentence} ({number})")


def own_sentence(text: str) -> str:
    """The sentence of this list that the text is, with or without the name of an error and a number; '' for others."""
    found = SAID.fullmatch(text)
    return found[1] if found and found[1] in SENTENCES else ""


def in_words_of_the_reader(error: str) -> str:
    """An error as the outbox keeps it, translated where it is one of ours."""
    sentence = own_sentence(error)
    found = SAID.fullmatch(error)
    return display_text(sentence) + (found[2] or "") if sentence and found else error
