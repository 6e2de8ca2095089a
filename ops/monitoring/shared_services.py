"""What several machines of one portal share: the bucket of the uploads, and the database's standby."""

from django.core.files.storage import default_storage
from django.db import connection
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from core.db.failover import FOLLOWERS, has_several
from ops.monitoring.readings import LOOKS, TWICE, Reading, moment_of

LOOSEN = (
    "runuser -u postgres -- psql --command='ALTER SYSTEM RESET synchronous_standby_names' "
    "--command='SELECT pg_reload_conf()'"
)
PROMOTE = "pg_ctlcluster 15 main promote"
STANDBYS = f"SELECT current_setting('synchronous_standby_names') <> '', NOT pg_is_in_recovery(), {FOLLOWERS}"


def bucket() -> list[Reading]:
    """Where uploads lie in one: what the watcher met when it last knocked."""
    met = LOOKS.read().get("bucket")
    if not met or not hasattr(default_storage, "knock"):
        return []

    def say() -> str:
        text = gettext("It did not answer at %(moment)s.") if met["fault"] else gettext("It answered at %(moment)s.")
        return text % {"moment": moment_of(met["at"])}

    return [
        Reading(
            "bucket",
            _("Storage of the uploads"),
            say,
            is_wrong=bool(met["fault"]),
            advice=_(
                "Files can neither be sent nor opened; all else goes on. Look whether the storage in MEDIA_STORAGE_URL "
                "can be reached from this machine, and whether its keys are still valid."
            ),
            figures={"bucket_up": int(not met["fault"])},
            patience=TWICE,
        )
    ]


def standby() -> list[Reading]:
    """Where DATABASE_URL names several servers: whether one follows that each write waits for. One query."""
    if not has_several():
        return []
    with connection.cursor() as cursor:
        cursor.execute(STANDBYS)
        waits, is_primary, count = cursor.fetchone()
    is_alone = is_primary and not count
    return [
        Reading(
            "standby",
            _("Standby of the database"),
            lambda: gettext("None follows.") if is_alone else gettext("It follows."),
            is_wrong=is_alone,
            advice=_(
                "Nothing can be saved, because each write waits for it: start it again. If it stays away, this command "
                "lets the portal write without it."
            )
            if waits
            else _("What is written now stands on one machine only. Start the standby again."),
            command=LOOSEN if waits else "",
            figures={"standby_up": int(not is_alone)},
            patience=TWICE,
        )
    ]
