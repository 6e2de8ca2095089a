"""What System status says of the last check for damage, which ``start``, ``host`` and each backup record."""

from django.db import connection
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from core.command_name import COMMAND
from core.hosting import is_hosted
from ops.backups.damage import RESULT
from ops.backups.results import Result, last_result
from ops.monitoring.readings import Reading, Words, moment_of
from ops.office import start_command


def last_check() -> Result | None:
    """A record may be left from before a move to PostgreSQL."""
    return last_result(RESULT) if connection.vendor == "sqlite" else None


def describe_sound() -> str:
    result = last_check()
    if result is None:
        return gettext("Responding.")
    return gettext("Responding. No damage was found at %(moment)s.") % {"moment": moment_of(result.at)}


def damaged_database(*, is_up: bool = True) -> list[Reading]:
    result = last_check()
    if result is None or not result.problem:
        return []
    advice, command = next_step()
    reading = Reading(
        "database",
        _("Database"),
        lambda: gettext("Damage was found at %(moment)s.") % {"moment": moment_of(result.at)},
        is_wrong=True,
        advice=advice,
        command=command,
        figures={"database_up": int(is_up)},
    )
    return [reading]


def next_step() -> tuple[Words, str]:
    if is_hosted():
        return _("New entries may be lost. Restart the app: its log then says which backup to restore."), ""
    if start := start_command():
        return _("New entries may be lost. Stop the portal and start it again: it then offers a backup."), start
    return _("New entries may be lost. Restore the newest backup."), f"{COMMAND} restore FILE"
