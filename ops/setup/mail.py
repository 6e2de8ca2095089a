"""A mail server, tried by a letter; what servers answer is explained."""

import smtplib
import socket
import ssl
from dataclasses import dataclass
from urllib.parse import quote

from django.conf import settings
from django.core.mail import EmailMessage, get_connection
from django.utils.translation import gettext as _

from ops.setup import Problem
from post.channels import hang_up, is_enough

SMTP = "django.core.mail.backends.smtp.EmailBackend"
SCHEMES = {"starttls": "smtp+tls", "tls": "smtp+ssl", "none": "smtp"}
PORTS = {"starttls": "587", "tls": "465", "none": "25"}
SECURITY = {port: security for security, port in PORTS.items()}
LOGIN_NEEDED = 530


@dataclass(frozen=True)
class MailServer:
    host: str
    port: str
    security: str
    user: str
    password: str

    @property
    def url(self) -> str:
        login = f"{quote(self.user, safe='')}:{quote(self.password, safe='')}@" if self.user else ""
        return f"{SCHEMES[self.security]}://{login}{self.host}:{self.port}"


def send_test_letter(server: MailServer, *, sender: str, to: str, site: str) -> str:
    """Says that it left. Raises Problem."""
    line = get_connection(
        SMTP,
        host=server.host,
        port=int(server.port),
        username=server.user,
        password=server.password,
        use_tls=server.security == "starttls",
        use_ssl=server.security == "tls",
        timeout=settings.SEND_TIMEOUT,
    )
    body = _("The portal %(site)s sends its messages in this way. Nothing is to be done.") % {"site": site}
    letter = EmailMessage(_("Test message of the cluster portal"), body, sender, [to], connection=line)
    try:
        letter.send()
    except (OSError, ValueError) as error:  # smtplib's errors are of the former
        raise Problem(f"{why_not_sent(error, server, sender=sender, to=to)} ({said_by(error)})") from None
    finally:
        hang_up(line)
    return _("The mail server took a message to %(address)s. Look whether it arrives.") % {"address": to}


def said_by(error: Exception) -> str:
    """The server's own words, for whoever asks its provider."""
    code, said = getattr(error, "smtp_code", None), getattr(error, "smtp_error", None) or error
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        code, said = next(iter(error.recipients.values()))
    text = said.decode(errors="replace") if isinstance(said, bytes) else str(said)
    return " ".join(f"{code or ''} {text}".split()) or type(error).__name__


def why_not_sent(error: Exception, server: MailServer, *, sender: str, to: str) -> str:
    """The first reason that fits: the line before the login, the login before sender and receiver."""
    reasons = [*of_the_line(error, server), *of_the_server(error, server, sender=sender, to=to)]
    return next((words for fits, words in reasons if fits), _("The mail server did not take the message."))


def of_the_line(error: Exception, server: MailServer) -> list[tuple[bool, str]]:
    """No conversation began: name, port, encryption."""
    is_silent = isinstance(error, TimeoutError | smtplib.SMTPServerDisconnected | ConnectionResetError)
    is_tls = server.security == "tls"
    name = {"name": server.host, "port": server.port}
    return [
        (isinstance(error, socket.gaierror), _("There is no server %(name)s: check its name.") % name),
        (
            isinstance(error, ConnectionRefusedError),
            _("Nobody answers on port %(port)s: check the port, usual are 587 and 465.") % name,
        ),
        (
            isinstance(error, ssl.SSLCertVerificationError),
            _("The server's certificate is not valid for %(name)s: use the name that your provider gives.") % name,
        ),
        (
            isinstance(error, ssl.SSLError),
            _("This port does not begin with TLS: choose STARTTLS, or port 465.")
            if is_tls
            else _("The server and the portal found no common encryption."),
        ),
        (
            isinstance(error, smtplib.SMTPNotSupportedError) and server.security == "starttls",
            _("This port knows no STARTTLS: choose TLS with port 465, or another port."),
        ),
        (
            is_silent and not is_tls,
            _("The server said nothing. Does this port begin with TLS, as 465 does? Else a firewall may be between."),
        ),
        (is_silent, _("The server said nothing: check the port, or ask whether a firewall is between.")),
    ]


def of_the_server(error: Exception, server: MailServer, *, sender: str, to: str) -> list[tuple[bool, str]]:
    """It spoke, and said no."""
    wants_login = getattr(error, "smtp_code", 0) == LOGIN_NEEDED or (
        not server.user and "authent" in said_by(error).lower()
    )
    return [
        (is_enough(error), _("The server takes no more messages for now. Try again later.")),
        (wants_login, _("The server wants encryption, or a user name and password, before it takes messages.")),
        (
            isinstance(error, smtplib.SMTPAuthenticationError),
            _("The server does not take this user name or password. Some providers want a password for programs."),
        ),
        (
            isinstance(error, smtplib.SMTPNotSupportedError),
            _("The server takes no password in this way: leave the user name empty, or change the encryption."),
        ),
        (
            isinstance(error, smtplib.SMTPSenderRefused),
            _("The server sends no messages from %(address)s: take an address of this mailbox.") % {"address": sender},
        ),
        (
            isinstance(error, smtplib.SMTPRecipientsRefused),
            _("The server takes no message to %(address)s: check that address.") % {"address": to},
        ),
    ]
