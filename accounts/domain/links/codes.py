"""A one-time code shows who is using a link that names nobody. Its state is in the session, so it needs no account."""

import datetime as dt
import secrets

from django.conf import settings
from django.http import HttpRequest
from django.utils import timezone
from django.utils.crypto import constant_time_compare, salted_hmac

from accounts.notifications.letters import write_code

PENDING = "links.pending"
VERIFIED = "links.verified"
VERIFIED_FOR = dt.timedelta(hours=12)


def send_code(request: HttpRequest, address: str, *, is_entitled: bool) -> None:
    """The page looks the same for any address, so that it does not reveal who is entitled."""
    code = f"{secrets.randbelow(10**6):06d}"
    until = timezone.now().timestamp() + settings.CODE_LIFETIME
    request.session[PENDING] = [address, code_hash(address, code) if is_entitled else "", until]
    if is_entitled:
        write_code(address, code, "confirm")


def pending_address(request: HttpRequest) -> str:
    """Where a code was sent that can still be entered."""
    address, _hash, until = request.session.get(PENDING, ("", "", 0))
    return address if until > timezone.now().timestamp() else ""


def verify(request: HttpRequest, code: str) -> bool:
    address = pending_address(request)
    if not address or not constant_time_compare(request.session[PENDING][1], code_hash(address, code)):
        return False
    del request.session[PENDING]
    request.session.cycle_key()
    request.session[VERIFIED] = [address, (timezone.now() + VERIFIED_FOR).timestamp()]
    return True


def is_verified_here(request: HttpRequest, address: str, *, within: dt.timedelta = VERIFIED_FOR) -> bool:
    verified, until = request.session.get(VERIFIED, ("", 0))
    return verified == address and until > (timezone.now() + VERIFIED_FOR - within).timestamp()


def code_hash(address: str, code: str) -> str:
    return salted_hmac("accounts.links.codes", f"{address}:{code}", algorithm="sha256").hexdigest()
