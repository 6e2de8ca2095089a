"""Detect the language of management command output from the terminal's locale."""

import os
from collections.abc import Mapping

from django.conf import settings

VARIABLES = ("LC_ALL", "LC_MESSAGES", "LANG")  # as gettext asks them, the first that is set


def terminal_language(environment: Mapping[str, str] = os.environ) -> str:
    """``fa`` or ``en`` as the terminal is set; '' where it says neither, as ``C.UTF-8`` of servers."""
    said = next((environment[name] for name in VARIABLES if environment.get(name)), "")
    return said[:2] if said[:3] in ("fa", "fa_", "en", "en_") else ""


def command_language() -> str:
    """The language of every command's output: the terminal's, else the portal's, else (without settings) English."""
    return terminal_language() or (settings.LANGUAGE_CODE if settings.configured else "en")
