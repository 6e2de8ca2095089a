"""Detect the language of management command output from the terminal's locale."""

import os
from collections.abc import Mapping

from django.conf import settings

from core import system

VARIABLES = ("LC_ALL", "LC_MESSAGES", "LANG")  # in gettext's order of precedence


def terminal_language(environment: Mapping[str, str] = os.environ) -> str:
    """The terminal's language, ``fa`` or ``en``; '' for other locales, such as ``C.UTF-8``."""
    said = next((environment[name] for name in VARIABLES if environment.get(name)), "")
    return said[:2] if said[:3] in ("fa", "fa_", "en", "en_") else ""


def command_language() -> str:
    """The language of every command's output: the terminal's, else the portal's, else (without settings) English."""
    if not system.shows_persian():
        return "en"
    return terminal_language() or (settings.LANGUAGE_CODE if settings.configured else "en")
