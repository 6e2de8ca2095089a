"""Short links for SMS: a Persian segment has 70 characters, and a personal link alone may be longer."""

import base64
import hashlib
import string

from cryptography.fernet import Fernet
from django.conf import settings
from django.urls import reverse
from django.utils.crypto import salted_hmac

from post.models import ShortLink
from post.redaction import AFTER_A_LINK, LINK

SIGNS = string.ascii_letters + string.digits
LENGTH = 10  # 59 bits


def shorten(text: str) -> str:
    """Shorten the portal's links in the text. A link always gets the same short URL."""
    return LINK.sub(lambda found: short_address(found[0]), text)


def short_address(link: str) -> str:
    """The short URL of a portal link. External and already short links are unchanged."""
    address = link.rstrip(AFTER_A_LINK)
    rest = ""
    rest = link[len(address) :]
    path = address.removeprefix(settings.SITE_URL)
    code = code_of(path)
    short = settings.SITE_URL + reverse("short_link", args=[code])
    if not path.startswith("/") or len(short) >= len(address):
        return link
    target = key_of(code).encrypt(path.encode()).decode()
    ShortLink.objects.get_or_create(code_hash=hash_of(code), defaults={"target": target})
    return short + rest


def target_of(code: str) -> str | None:
    """The portal URL for a code, or None."""
    found = ShortLink.objects.filter(code_hash=hash_of(code)).first()
    return settings.SITE_URL + key_of(code).decrypt(found.target).decode() if found else None


def code_of(path: str) -> str:
    """Derive a code that is unguessable without the secret key."""
    number = int.from_bytes(salted_hmac("post.short_links", path, algorithm="sha256").digest())
    signs = []
    for _place in range(LENGTH):
        number, sign = divmod(number, len(SIGNS))
        signs.append(SIGNS[sign])
    return "".join(signs)


def hash_of(code: str) -> str:
    return hashlib.sha256(f"found by/{code}".encode()).hexdigest()


def key_of(code: str) -> Fernet:
    return Fernet(base64.urlsafe_b64encode(hashlib.sha256(f"opened by/{code}".encode()).digest()))
