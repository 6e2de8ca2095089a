"""What the headers of an email can carry. They are ASCII, and Django refuses a message that breaks their syntax."""

from email.errors import HeaderParseError
from email.headerregistry import Address
from email.policy import Policy
from urllib.parse import urlsplit

from django.utils.encoding import iri_to_uri, punycode
from django.utils.translation import gettext_noop

NO_MAILBOX = gettext_noop("This email address has characters that mail servers do not accept.")


class UnsubscribeHeader(str):
    """Stays on one line. Python would turn a long link into encoded words, which RFC 2369 does not allow."""

    name = "List-Unsubscribe"

    def fold(self, *, policy: Policy) -> str:
        return f"{self.name}: {self}{policy.linesep}"


def build_unsubscribe_header(url: str) -> UnsubscribeHeader:
    host = urlsplit(url).netloc.partition(":")[0]
    in_ascii = url.replace(host, punycode(host), 1)
    return UnsubscribeHeader(f"<{iri_to_uri(in_ascii)}>")


def is_mailbox(address: str) -> bool:
    """False for a few oddities that Django's email field accepts, such as ``=?utf-8?q?a?=@example.org``."""
    try:
        mailbox = Address(addr_spec=address)
        punycode(mailbox.domain)
    except ValueError, HeaderParseError:
        return False
    return mailbox.username.isascii()
