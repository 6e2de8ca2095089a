"""Whole public pages, to compare before and after an edit."""

from django.core.cache import cache

from tests.simulation.browser import Browser


def open_public(url):
    cache.clear()
    return Browser(None, lambda: None).open(url)


def read_public(*paths):
    """The text of each page in both languages, as a visitor gets it."""
    return {prefix + path: open_public(prefix + path).text for path in paths for prefix in ("", "/en")}
