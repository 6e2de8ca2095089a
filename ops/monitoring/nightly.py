"""Monitor readings for the nightly job: the second copy of the backup, and each integrity check."""

from django.conf import settings
from django.utils.text import format_lazy
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from core.command_name import COMMAND
from ops.backups.results import COPY, last_result
from ops.monitoring.readings import Reading, Words, moment_of
from ops.upgrade.steps import checks


def nightly_results() -> list[Reading]:
    advice = _("Stored data no longer matches its checksums. This command checks again and lists what is affected.")
    readings = [
        recorded(name, format_lazy(_("Nightly check {name}"), name=name), advice, f"{COMMAND} nightly --checks-only")
        for name in checks()
    ]
    if not settings.BACKUP_COPY:
        return readings
    advice = _(
        "The newest backup is on this machine only. Check that the folder in BACKUP_COPY is mounted and has free "
        "space, then make a backup."
    )
    return [recorded(COPY, _("Second backup copy"), advice, f"{COMMAND} backup"), *readings]


def recorded(name: str, title: Words, advice: Words, command: str) -> Reading:
    result = last_result(name)

    def say() -> str:
        if result is None:
            return gettext("Not run yet.")
        text = gettext("Failed at %(moment)s.") if result.problem else gettext("Succeeded at %(moment)s.")
        return text % {"moment": moment_of(result.at)}

    return Reading(
        name,
        title,
        say,
        is_wrong=bool(result and result.problem),
        is_known=result is not None,
        advice=advice,
        command=command,
        figures={f"{name}_timestamp_seconds": result.at if result else 0},
    )
