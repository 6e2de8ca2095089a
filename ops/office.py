"""The portal on one office computer: served on localhost alone, and started by hand."""

from django.conf import settings

from core.command_name import COMMAND
from core.paths import IS_INSTALLED


def is_office() -> bool:
    return bool(settings.PLAIN_HTTP and not settings.DEMO and not settings.DEBUG)


def start_command() -> str:
    """The command that runs an office's whole portal; empty on a server and in a checkout, which have none."""
    return f"{COMMAND} start" if IS_INSTALLED and is_office() else ""
