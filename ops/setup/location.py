"""Warnings about where a portal's folder is on Windows. There its location decides who can read it."""

from pathlib import PurePath

from django.utils.translation import gettext as _
from django.utils.translation import override

from core import system


def location_warning(folder: PurePath) -> str:
    """Empty if the folder is in a safe place, and on other systems."""
    if not system.IS_WINDOWS:
        return ""
    if system.is_on_network_drive(folder):
        risk = _("Warning: %(folder)s is on a network drive, where the database can be damaged or read by others.")
    elif system.is_under_onedrive(folder):
        risk = _("Warning: %(folder)s is under OneDrive, which uploads your data and can damage the database.")
    elif not system.is_in_profile(folder):
        risk = _("Warning: %(folder)s is outside your user folder, so other users may read its data and passwords.")
    else:
        return ""
    advice = _("A folder such as %(example)s is safer.") % {"example": system.example("folder")}
    return " ".join([risk % {"folder": folder}, advice])


def english_location_warning(folder: PurePath) -> str:
    """For commands that have no ``--language``."""
    with override("en"):
        return location_warning(folder)
