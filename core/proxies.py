"""Recognising requests that came through a proxy."""

from collections.abc import Mapping
from typing import Any

from django.conf import settings

PROXY_HEADERS = ("FORWARDED", "VIA", "X_FORWARDED_FOR", "X_FORWARDED_HOST", "X_FORWARDED_PROTO", "X_REAL_IP")


def is_proxied(environ: Mapping[str, Any]) -> bool:
    """By default nginx adds no header, but speaks HTTP/1.0."""
    return environ.get("SERVER_PROTOCOL") == "HTTP/1.0" or any(f"HTTP_{name}" in environ for name in PROXY_HEADERS)


def demo_variant(environ: Mapping[str, Any]) -> str:
    """A cache key part: through a proxy, the demo's pages have another banner and keep their sample labels."""
    return "proxied" if settings.DEMO and is_proxied(environ) else ""
