"""Redact personal links from messages shown to anyone but their recipient."""

import re
from urllib.parse import urlsplit

from django.conf import settings
from django.urls import Resolver404, resolve
from django.utils import translation

HIDDEN = "…"
SECRETS = ("token", "code")  # names of URL parameters that grant access
LINK = re.compile(r"https?://[^\s<>\"«»]+")
AFTER_A_LINK = ".,;:!?)]،؛؟"


def hide_links(text: str) -> str:
    """Replace each personal link's secret with “…” wherever it occurs in the text."""
    secrets = {secret for link in LINK.findall(text) for secret in secrets_of(link)}
    for secret in sorted(secrets, key=len, reverse=True):
        text = text.replace(secret, HIDDEN)
    return text


def secrets_of(link: str) -> list[str]:
    """The secret parameters of a portal URL. The host is ignored, because it may have changed."""
    path = urlsplit(link.rstrip(AFTER_A_LINK)).path
    language = translation.get_language_from_path(path) or settings.LANGUAGE_CODE
    with translation.override(language):
        try:
            found = resolve(path).kwargs
        except Resolver404:
            return []
    return [str(found[name]) for name in SECRETS if name in found]
