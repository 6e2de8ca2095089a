"""Health checks for services that several machines share: the upload bucket and the database standby."""

from django.core.files.storage import default_storage
from django.db import connection
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from core.db.failover import has_several
from core.db.replication import FOLLOWERS
from ops.monitoring.readings import LOOKS, TWICE, Reading, moment_of

LOOSEN = (
    "runuser -u postgres -- psql --command='ALTER SYSTEM RESET synchronous_standby_names' "
    "--command='SELECT pg_reload_conf()'"
)
PROMOTE = "runuser -u postgres -- psql --command='SELECT pg_promote()'"
STANDBYS = f"SELECT current_setting('synchronous_standby_names') <> '', NOT pg_is_in_recovery(), {FOLLOWERS}"


def bucket() -> list[Reading]:
    """The monitor's last probe of the uploads bucket, if there is one."""
    met = LOOKS.read().get("bucket")
    if not met or not hasattr(default_storage, "knock"):
        return []

    def say() -> str:
        text = gettext("Did not respond at %(moment)s.") if met["fault"] else gettext("Responded at %(moment)s.")
        return text % {"moment": moment_of(met["at"])}

    return [
        Reading(
            "bucket",
            _("Upload storage"),
            say,
            is_wrong=bool(met["fault"]),
            advice=_(
                "Files cannot be uploaded or opened; everything else still works. Check that the storage in "
                "MEDIA_STORAGE_URL can be reached from this machine and that its keys are still valid."
            ),
            figures={"bucket_up": int(not met["fault"])},
            patience=TWICE,
        )
    ]


def standby() -> list[Reading]:
    """With several database servers, check that a synchronous standby is connected. One query."""
    if not has_several():
        return []
    with connection.cursor() as cursor:
        cursor.execute(STANDBYS)
        waits, is_primary, count = cursor.fetchone()
    is_alone = is_primary and not count
    return [
        Reading(
            "standby",
            _("Standby database"),
            lambda: gettext("No standby is replicating.") if is_alone else gettext("Replicating."),
            is_wrong=is_alone,
            advice=_(
                "Nothing can be saved because every write waits for the standby. Restart it. If it does not come "
                "back, this command lets the portal write without it."
            )
            if waits
            else _("New data is being stored on only one machine. Restart the standby."),
            command=LOOSEN if waits else "",
            figures={"standby_up": int(not is_alone)},
            patience=TWICE,
        )
    ]
