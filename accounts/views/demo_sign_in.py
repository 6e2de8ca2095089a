"""Signing in to a sample account with one click, in the demo only.

No setting or environment variable switches it on: the demo command calls ``enable()`` in its own server process.
"""

import ipaddress
import threading
from dataclasses import dataclass
from urllib.parse import urlsplit

from django.http import HttpRequest
from django.utils.functional import Promise

from accounts.domain import roles
from accounts.domain.sample_addresses import address
from accounts.models import User
from core import modules
from core.governance import gettext_lazy as _
from core.proxies import is_proxied
from filing.models import StateChange

DEMO_CREATED = "demo created"
DEMO_REMOVED = "demo removed"
ROLES = {
    "facilitator": (roles.WORDS[roles.FACILITATOR], _("Edits plans, reports progress")),
    "supervisor": (roles.WORDS[roles.SUPERVISOR], _("Verifies reported progress")),
    "staff": (roles.WORDS[roles.STAFF], _("Admits members, closes the year")),
    "council": (roles.WORDS[roles.COUNCIL_MEMBER], _("Comments and votes")),
    "firm": (roles.WORDS[roles.FIRM_REPRESENTATIVE], _("Manages a member’s profile")),
    "buyer": (_("Buyer"), _("Posts requests, chooses a bid")),
    "admin": (roles.WORDS[roles.ADMINISTRATOR], _("Manages accounts and backups")),
}
started_by_demo = threading.Event()


@dataclass(frozen=True)
class SampleAccount:
    key: str
    role: str | Promise
    description: str | Promise
    user: User


def enable(bind: str) -> None:
    """Offer it in this process and those forked from it, if ``bind`` (host:port) is a loopback address."""
    if is_loopback(urlsplit(f"//{bind}").hostname):
        started_by_demo.set()


def is_loopback(host: str | None) -> bool:
    try:
        return host == "localhost" or ipaddress.ip_address(host or "").is_loopback
    except ValueError:
        return False


def is_local(request: HttpRequest) -> bool:
    """False also for a request that shows signs of a proxy."""
    hosts = [request.META.get("REMOTE_ADDR"), urlsplit(f"//{request.get_host()}").hostname]
    return all(map(is_loopback, hosts)) and not is_proxied(request.META)


def demo_record() -> StateChange | None:
    """The audit entry which says that the demo created this database. None after the sample was removed."""
    entries = StateChange.objects.filter(model="council.cluster", new__in=[DEMO_CREATED, DEMO_REMOVED])
    newest: StateChange | None = entries.order_by("-pk").first()
    return newest if newest and newest.new == DEMO_CREATED else None


def is_demo_request(request: HttpRequest) -> bool:
    """The one guard of the one-click sign-in, Try it, the sample details and the page of printed messages."""
    return started_by_demo.is_set() and is_local(request) and demo_record() is not None


def offered_accounts(request: HttpRequest) -> list[SampleAccount]:
    """The accounts that this request may enter without a password. Outside the demo: none, and no query."""
    if not is_demo_request(request):
        return []
    users = User.objects.filter(email__in=map(address, ROLES), is_sample=True, is_active=True)
    by_address = {user.email: user for user in users}
    return [
        SampleAccount(key, role, description, by_address[address(key)])
        for key, (role, description) in ROLES.items()
        if address(key) in by_address and (key != "buyer" or modules.is_on("market"))
    ]
