"""The addresses of menu entries, which every page needs by the dozen."""

from functools import cache

from django.urls import get_script_prefix, reverse
from django.utils.translation import get_language


def menu_url(view: str) -> str:
    """``reverse`` for a view without arguments."""
    return _reversed(view, get_language(), get_script_prefix())


@cache
def _reversed(view: str, _language: str, _prefix: str) -> str:
    return reverse(view)
