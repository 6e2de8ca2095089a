"""Addresses that hold a login: the mail servers, the bounce mailbox and PostgreSQL. Needs no settings.

People type a password as it is, and ``urlsplit()`` would end the login at its first ``/``, ``?`` or ``#``.
"""

import re
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import SplitResult, unquote, urlsplit

import environ
from django.core.exceptions import ImproperlyConfigured

HIDDEN = "••••"
SCHEME = re.compile(r"[a-z][a-z0-9+_]*", re.IGNORECASE)
QUERY_START = re.compile(r"\?\w+=")
QUERY_PASSWORD = re.compile(r"(password=)[^&]*", re.IGNORECASE)


@dataclass(frozen=True)
class ServiceUrl:
    scheme: str
    user: str
    password: str = field(repr=False)
    location: str  # what follows the login: servers, path and query

    @property
    def without_login(self) -> str:
        """Safe to hand to another parser, whose errors repeat what they read."""
        return f"{self.scheme}://{self.location}"

    @property
    def server(self) -> SplitResult:
        return urlsplit(self.without_login)


def split_service_url(url: str) -> ServiceUrl:
    """The login ends at the last ``@`` that is not in a ``?name=value`` query. Raises ValueError."""
    scheme, slashes, rest = url.strip().partition("://")
    login, _at, _server = rest[: find_query(rest)].rpartition("@")
    location = rest.removeprefix(login).removeprefix("@")
    if not (slashes and SCHEME.fullmatch(scheme) and starts_with_servers(location)):
        raise ValueError("The address cannot be read.")
    user, _colon, password = login.partition(":")
    return ServiceUrl(scheme.lower(), unquote(user), unquote(password), location)


def find_query(rest: str) -> int:
    """Where the query starts, or else the end. A ``?name=`` that follows no server is a part of the password."""
    for found in reversed(list(QUERY_START.finditer(rest))):
        before = rest[: found.start()]
        if starts_with_servers(before.rpartition("@")[2]) and not before.endswith((":", "@")):
            return found.start()
    return len(rest)


def starts_with_servers(location: str) -> bool:
    """``host:port``, or several with commas between. PostgreSQL's socket needs neither part."""
    servers = re.split("[/?]", location, maxsplit=1)[0]
    try:
        for server in servers.split(","):
            _port = urlsplit(f"//{server}").port
    except ValueError:
        return False
    return not re.search(r"[#\s]", servers)


def mask_service_url(url: str) -> str:
    """The address without its password. Of one that cannot be read, any part may be the password."""
    try:
        parts = split_service_url(url)
    except ValueError:
        return HIDDEN
    login = f"{parts.user}:{HIDDEN}" if parts.password else parts.user
    location = QUERY_PASSWORD.sub(rf"\1{HIDDEN}", parts.location)
    if "@" in location:  # what reads as a query may be the end of a password
        return HIDDEN
    return f"{parts.scheme}://{login}@{location}" if login else f"{parts.scheme}://{location}"


def read_database_url(url: str) -> dict[str, Any]:
    """Django's settings for the database. Raises ImproperlyConfigured."""
    if url.strip().lower().startswith("sqlite:"):
        return dict(environ.Env.db_url_config(url))
    text = "DATABASE_URL: write postgres://name:password@host:5432/database, without quotes. For SQLite, remove it."
    try:
        parts = split_service_url(url)
        if parts.scheme not in environ.Env.POSTGRES_FAMILY:
            raise ImproperlyConfigured(text)
        config = environ.Env.db_url_config(parts.without_login)
    except ValueError:
        raise ImproperlyConfigured(text) from None
    return dict(config) | {"USER": parts.user, "PASSWORD": parts.password}
