"""Health checks for the web server, its TLS certificate and disk space."""

import datetime as dt
import shutil
import time
from http import HTTPStatus
from pathlib import Path

from django.conf import settings
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from core.paths import IS_INSTALLED
from core.system import list_command
from ops.disk_space import database_folder, existing
from ops.monitoring.commands import START_WEB, advised
from ops.monitoring.readings import LOOKS, TWICE, Reading, Words, moment_of
from persian.digits import localised
from persian.numbers import file_size

TENTH = 0.1  # of a disk's size
ENOUGH = 10 * 1024**3  # bytes
CERTIFICATE_LEFT = dt.timedelta(days=14)  # Let's Encrypt's is renewed thirty days before its end


def web_server() -> list[Reading]:
    """Check nginx and its certificate, if the monitor found them on this machine."""
    met = LOOKS.read().get("web")
    if not met:
        return []
    ends = met.get("certificate_ends")
    found = [
        Reading(
            "web_server",
            _("Web server"),
            lambda: gettext("Not responding.") if met["fault"] else gettext("Responding."),
            is_wrong=bool(met["fault"]),
            advice=_(
                "No one can open the portal. Restart the web server; if it fails to start, it will show the reason."
            ),
            command=advised("nginx -t && systemctl restart nginx"),
            figures={"web_server_up": int(not met["fault"])},
            patience=TWICE,
        )
    ]
    if ends is None:
        return found
    return [
        *found,
        Reading(
            "certificate",
            _("Website certificate"),
            lambda: gettext("Valid until %(moment)s.") % {"moment": moment_of(ends)},
            is_wrong=ends - time.time() < CERTIFICATE_LEFT.total_seconds(),
            advice=_(
                "After that, browsers will block the site. Renew the certificate now and read the command’s output; a "
                "common cause is that port 80 is no longer open. If you bought the certificate, buy a new one."
            ),
            command=advised("certbot renew" if IS_INSTALLED else f"{settings.BASE_DIR}/deploy/certificate.sh"),
            figures={"certificate_end_timestamp_seconds": ends},
        ),
    ]


def site() -> Reading:
    """Whether a visitor got an uncached page when the monitor last asked for one."""
    met = LOOKS.read().get("page")

    def say() -> str:
        if met is None:
            return gettext("Not checked. If the web server runs on another machine, set its name in WATCH_FRONT.")
        if met["status"] == HTTPStatus.OK:
            return gettext("A page loaded at %(moment)s.") % {"moment": moment_of(met["at"])}
        text = gettext("Error %(status)s at %(moment)s.") if met["status"] else gettext("No response at %(moment)s.")
        return text % {"status": localised(met["status"]), "moment": moment_of(met["at"])}

    is_up = met is not None and met["status"] == HTTPStatus.OK
    return Reading(
        "site",
        _("Pages as visitors see them"),
        say,
        is_wrong=met is not None and not is_up,
        is_known=met is not None,
        advice=_(
            "Visitors only see cached pages and cannot submit anything. Restart the web process and check its log."
        ),
        command=advised(
            "systemctl restart cluster-portal-web; journalctl --unit=cluster-portal-web --lines=50", START_WEB
        ),
        figures={"site_up": int(is_up)} if met else {},
        patience=TWICE,
        because=frozenset({"web_server", "database"}),
    )


def disks() -> list[Reading]:
    """Check the uploads disk and, if local, the database disk."""
    uploads = existing(Path(settings.MEDIA_ROOT))
    rows = database_folder()
    found = [disk("uploads", _("Uploads disk"), uploads)]
    if rows is not None:
        is_same = rows.stat().st_dev == uploads.stat().st_dev
        because = frozenset({"disk_uploads"} if is_same else ())
        found.append(disk("database", _("Database disk"), rows, because))
    return found


def disk(name: str, title: Words, folder: Path, because: frozenset[str] = frozenset()) -> Reading:
    """Fails below 10% free space, or below 10 GB on a large disk."""
    room = shutil.disk_usage(folder)
    list_backups = list_command(Path(settings.BACKUP_ROOT))

    def say() -> str:
        sizes = {"free": file_size(room.free), "all": file_size(room.total)}
        return gettext("%(free)s of %(all)s free") % sizes

    return Reading(
        f"disk_{name}",
        title,
        say,
        is_wrong=room.free < min(room.total * TENTH, ENOUGH),
        advice=_("Saving will soon fail. Delete old backups and logs from this disk, or increase its size."),
        command=advised(f"journalctl --vacuum-size=200M; {list_backups}", list_backups),
        figures={f'disk_free_bytes{{disk="{name}"}}': room.free, f'disk_size_bytes{{disk="{name}"}}': room.total},
        because=because,
    )
