"""Setup: parse and validate answers. A parser returns the clean value or raises ValueError with advice."""

import os
import re
from ipaddress import ip_address
from pathlib import Path
from urllib.parse import unquote

from django.contrib.auth.hashers import make_password
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _

from accounts.models import canonical_address
from core import system
from persian.contacts import plain, read_email, read_mobile
from persian.digits import sent_number, to_latin
from persian.jalali import MIN_YEAR, today, year_of
from persian.text import normalise

HOST = re.compile(r"(?=.{4,253}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]*[a-z0-9]")
LOCAL = ("localhost", "127.0.0.1", "[::1]")
HIGHEST_PORT = 65535
GATEWAYS = {"kavenegar": "post.gateways.Kavenegar", "melipayamak": "post.gateways.Melipayamak"}
DATABASE = re.compile(r"(postgres|postgresql|psql|pgsql|sqlite)://.+", re.IGNORECASE)


def read_site(text: str) -> str:
    """``https://Portal.Example.ir/`` → ``portal.example.ir``; ``localhost:۸۰۰۱`` keeps its port."""
    typed = re.sub(r"\s", "", plain(text)).lower()
    host = re.split("[/?#]", re.sub(r"^[a-z]+:/+", "", typed), maxsplit=1)[0].rstrip(".")
    name, colon, port = host.partition(":")
    if name in LOCAL:
        return f"{name}:{read_port(port)}" if colon else name
    try:
        name = name.encode("idna").decode()  # as browsers ask for a name in Persian letters
    except UnicodeError:
        name = ""
    if not HOST.fullmatch(name) and not is_ip_address(name):
        raise ValueError(
            _("Enter the site’s domain name, such as portal.example.ir, or localhost for this machine only.")
        )
    return name


def is_ip_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return True


def read_server(text: str) -> str:
    """The name of a server, or the folder of its socket."""
    typed = re.sub(r"\s", "", plain(text))
    name = re.sub(r"^[a-z+]+://", "", typed, flags=re.IGNORECASE).rstrip("/") or typed
    if not re.fullmatch(r"/[\w./-]+|[\w.-]+(:\d{1,5})?", name, re.ASCII):
        raise ValueError(_("Enter the server name, such as mail.example.ir."))
    return name if name.startswith("/") else name.lower()


def read_port(text: str) -> str:
    typed = plain(text)
    if not re.fullmatch(r"\d{1,5}", typed, re.ASCII) or not 0 < int(typed) <= HIGHEST_PORT:
        raise ValueError(_("Enter the port as a number, such as %(example)s.") % {"example": "587"})
    return str(int(typed))


def read_database(text: str) -> str:
    """``sqlite``, ``postgresql``, or a full URL as in ``DATABASE_URL``."""
    typed = read_key(text)  # not normalised, which would change the letters of a password
    if DATABASE.fullmatch(typed):
        return typed
    kind = {"1": "sqlite", "2": "postgresql", "sqlite": "sqlite", "postgres": "postgresql", "postgresql": "postgresql"}
    if plain(typed).lower() not in kind:
        raise ValueError(_("Enter 1 for SQLite or 2 for PostgreSQL."))
    return kind[plain(typed).lower()]


def read_text(text: str) -> str:
    clean = normalise(text, one_line=True)
    if not clean:
        raise ValueError(_("Enter a value."))
    return clean


def read_key(text: str) -> str:
    """Strip only surrounding whitespace and invisible characters from a credential."""
    return text.strip().strip("\u200e\u200f\u200b\ufeff")


def read_secret(text: str) -> str:
    return text.rstrip("\r\n")


def read_sender(text: str) -> str:
    """An address, also with a name before it: ``Portal <portal@example.ir>``."""
    found = re.fullmatch(r"(.+?)\s*<([^<>]+)>", text.strip())
    address = read_address(found[2] if found else text)
    return f"{normalise(found[1], one_line=True)} <{address}>" if found else address


def read_address(text: str) -> str:
    address = in_one_sentence(read_email, text)
    if not address:
        raise ValueError(_("Enter an email address, such as info@example.ir."))
    return address


def read_number(text: str) -> str:
    number = in_one_sentence(read_mobile, text)
    if not number:
        raise ValueError(_("Enter a mobile number such as 09123456789."))
    return number


def read_person(text: str) -> str:
    """The administrator's address: e-mail or mobile number."""
    return in_one_sentence(canonical_address, text)


def in_one_sentence(read, text: str) -> str:  # type: ignore[no-untyped-def]  # any reader of persian.contacts
    try:
        return str(read(text))
    except ValidationError as error:
        raise ValueError(" ".join(error.messages)) from None


def read_password(text: str) -> str:
    """Validate and hash the password, so that it is never stored in clear text."""
    try:
        validate_password(text)
    except ValidationError as error:
        raise ValueError(" ".join(error.messages)) from None
    return make_password(text)


def read_gateway(text: str) -> str:
    """The class that hands over SMS."""
    name = GATEWAYS.get(text.strip().lower(), text.strip())
    try:
        import_string(name)
    except ImportError, ValueError:
        words = _("Class not found. Enter your gateway’s module and class, such as %(example)s.")
        raise ValueError(words % {"example": "our_sms.Gateway"}) from None
    return name


def read_file(text: str) -> str:
    path = Path(text.strip().strip("'\"")).expanduser()
    if not path.is_file():
        raise ValueError(_("The file %(file)s does not exist.") % {"file": path})
    return str(path.resolve())


def read_folder(text: str) -> str:
    """A full path, or nothing. Any other word would name a folder beside the portal's own data."""
    typed = read_key(text).strip("'\"")
    if typed.startswith("file://"):  # as a file manager copies it
        typed = unquote(typed.removeprefix("file://"))
    path = Path(os.path.expanduser(typed))  # noqa: PTH111  (pathlib raises for an unknown user)
    if typed and not path.is_absolute():
        words = _("Enter the folder’s full path, such as %(example)s.")
        raise ValueError(words % {"example": system.example("drive")})
    return str(path) if typed else ""


def read_past_year(text: str) -> str:
    year = sent_number(to_latin(text).strip()[:5])
    if year is None or not MIN_YEAR <= year <= year_of(today()):
        raise ValueError(_("Enter a Jalali year that has begun, such as 1401."))
    return str(year)
