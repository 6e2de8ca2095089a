"""What others than its reader may see of a letter: all but what opens that person's own pages."""

import re
from urllib.parse import urlsplit

from django.conf import settings
from django.urls import Resolver404, resolve
from django.utils import translation

HIDDEN = "…"
SECRETS = ("token", "code")  # an address that opens for whoever knows it calls its secret by one of these names
LINK = re.compile(r"https?://[^\s<>\"«»]+")
AFTER_A_LINK = ".,;:!?)]،؛؟"


def hide_links(text: str) -> str:
    """The text with «…» for each secret of a personal link, also where it stands beside the link."""
    secrets = {secret for link in LINK.findall(text) for secret in secrets_of(link)}
    for secret in sorted(secrets, key=len, reverse=True):
        text = text.replace(secret, HIDDEN)
    return text


def secrets_of(link: str) -> list[str]:
    """What opens this address of the portal by itself; the host is not asked, because portals move."""
    path = urlsplit(link.rstrip(AFTER_A_LINK)).path
    language = translation.get_language_from_path(path) or settings.LANGUAGE_CODE
    with translation.override(language):
        try:
            found = resolve(path).kwargs
        except Resolver404:
            return []
    return [str(found[name]) for name in SECRETS if name in found]
