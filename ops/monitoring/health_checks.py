"""How the portal stands: one function for each measure, read by the desk's page, by ``/metrics`` and by the letters."""

import datetime as dt
import math
import time

from django.conf import settings
from django.db import DatabaseError
from django.urls import reverse_lazy
from django.utils import timezone
from django.utils.text import format_lazy
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from core import maintenance
from core.command_name import COMMAND
from core.db.failover import has_several
from core.paths import IS_INSTALLED
from ops.backups.retention import last_backup
from ops.disk_space import DEBIAN_POSTGRES, database_folder
from ops.monitoring import request_metrics
from ops.monitoring.channels import channels
from ops.monitoring.machine import disks, site, web_server
from ops.monitoring.nightly import nightly_results
from ops.monitoring.readings import HOUR, LOOKS, MINUTE, TWICE, Reading, Words, moment_of
from ops.monitoring.shared_services import PROMOTE, bucket, standby
from ops.unavailable import lacks_its_tables
from persian.digits import localised
from persian.jalali import format_moment, today
from persian.numbers import file_size
from post import queue_stats
from post.models import Message
from post.tasks.heartbeat import last_sign

CODE_WAITS = dt.timedelta(minutes=2)
LETTER_WAITS = dt.timedelta(minutes=30)  # a thousand letters at once take their time
WATCHER_SILENT = 3 * MINUTE
UPGRADE = f"{COMMAND} upgrade" if IS_INSTALLED else f"{settings.BASE_DIR}/deploy/setup.sh"
MANY = {request_metrics.ERRORS: 10, request_metrics.SLOW_PAGES: 20}  # within an hour
BACKUP_AGE = dt.timedelta(hours=26)  # one a day, and two hours for making it


def read_all() -> list[Reading]:
    """All of them. While the tables are away, or change their shape, those that need them are left out."""
    return [
        *of_tables(),
        maintained(),
        *web_server(),
        site(),
        mail_server(),
        backup(),
        *nightly_results(),
        *disks(),
        *bucket(),
        errors(),
        slow_pages(),
        watcher(),
    ]


def of_tables() -> list[Reading]:
    if maintenance.is_resting():
        return []
    try:
        found = [measure() for measure in (worker, messages, codes, tasks)] + channels()
    except DatabaseError as error:
        return [database(error)]
    return [database(None), *found, *standby()]


def maintained() -> Reading:
    """Whether pages and worker rest for an upgrade or a restore: somebody may have forgotten to let them go on."""
    try:
        since = maintenance.place().stat().st_mtime if maintenance.read() else 0
    except FileNotFoundError:
        since = 0

    def say() -> str:
        return gettext("Since %(moment)s.") % {"moment": moment_of(since)} if since else gettext("None.")

    return Reading(
        "maintenance",
        _("Maintenance"),
        say,
        is_wrong=bool(since) and time.time() - since > HOUR / 2,
        advice=_(
            "Visitors read that the portal is away. Call the upgrade or the restore that began then once more; this "
            "command does an upgrade. If there was neither, delete the file maintenance.json among the uploads."
        ),
        command=UPGRADE,
        figures={"maintenance": int(bool(since))},
    )


def database(fault: DatabaseError | None) -> Reading:
    """Whether it answers. Between the files of a new release and its tables may lie half an hour."""
    if fault is not None and lacks_its_tables(fault):
        return Reading(
            "database",
            _("Database"),
            lambda: gettext("It is of an earlier release than the portal's files."),
            is_wrong=True,
            advice=_("The upgrade was begun and is not over. Go on with it."),
            command=UPGRADE,
            figures={"database_up": 1},
            patience=HOUR / 2,
        )
    is_here = database_folder() == DEBIAN_POSTGRES
    return Reading(
        "database",
        _("Database"),
        lambda: gettext("It does not answer.") if fault else gettext("It answers."),
        is_wrong=fault is not None,
        advice=_(
            "No server takes writes. Public pages go on from the standby. Start the first server again; if it stays "
            "away, make sure that it is off, and let the standby take its place by this command there."
        )
        if has_several()
        else _(
            "Visitors read that the portal is away. Look whether the database server runs and its disk has room, "
            "and start it again. The portal finds it by itself."
        ),
        command=PROMOTE if has_several() else "systemctl status postgresql" if is_here else "",
        figures={"database_up": int(fault is None)},
        patience=TWICE,
    )


def worker() -> Reading:
    """When letters, codes, files and reminders were last worked on. One query."""
    sign = last_sign()

    def say() -> str:
        if sign is None:
            return gettext("Never seen.")
        return gettext("Last sign of life: %(moment)s.") % {"moment": format_moment(sign.at)}

    return Reading(
        "worker",
        _("Worker"),
        say,
        is_wrong=sign is None or sign.is_silent,
        advice=_(
            "Codes, messages and reminders are not being sent. Start the worker again; its last lines in the "
            "log say why it stood still."
        ),
        command="systemctl restart cluster-portal-worker; journalctl --unit=cluster-portal-worker --lines=50",
        figures={"worker_last_sign_timestamp_seconds": sign.at.timestamp() if sign else 0},
        patience=2 * MINUTE if has_begun_within(2 * MINUTE) else 0,
    )


def has_begun_within(seconds: int) -> bool:
    """The machine and its watcher; what else it starts, or makes up for, needs a while."""
    return time.time() - LOOKS.read().get("began", 0) < seconds


def messages() -> Reading:
    """The whole outbox. Two queries."""
    now, waits, lost = timezone.now(), queue_stats.waiting(), sum(queue_stats.not_arrived().values())

    def say() -> str:
        counts = {"waiting": localised(waits.messages), "lost": localised(lost)}
        return gettext("%(waiting)s waiting · %(lost)s did not arrive") % counts

    return Reading(
        "messages",
        _("Messages"),
        say,
        is_wrong=waits.due_since is not None and now - waits.due_since > LETTER_WAITS,
        advice=_("Messages that should have left still wait. Each says in the list what the mail server answered."),
        figures={"messages_waiting": waits.messages, "messages_not_arrived": lost},
        url=format_lazy("{}?state__exact={}", reverse_lazy("admin:post_message_changelist"), Message.State.WAITING),
        patience=10 * MINUTE,  # after a night without power all of them are late
        because=frozenset({"worker", "mail_server", "codes"}),
    )


def codes() -> Reading:
    """How long somebody has been waiting for a code. One query."""
    since = queue_stats.waiting().code_since
    waited = timezone.now() - since if since else dt.timedelta()

    def say() -> str:
        if since is None:
            return gettext("None waits.")
        return gettext("The oldest waits since %(moment)s.") % {"moment": format_moment(since)}

    return Reading(
        "codes",
        _("One-time codes"),
        say,
        is_wrong=waited > CODE_WAITS,
        advice=_(
            "People cannot sign in. Look in the list of messages at what the mail server or the SMS gateway answers: "
            "often a password in EMAIL_URL that is no longer valid."
        ),
        figures={"oldest_code_seconds": waited.total_seconds()},
        url=format_lazy("{}?state__exact={}", reverse_lazy("admin:post_message_changelist"), Message.State.WAITING),
        patience=TWICE,
        because=frozenset({"worker", "mail_server"}),
    )


def tasks() -> Reading:
    """What the clock set aside, and ordered work that failed today. Two queries."""
    aside, failed = queue_stats.set_aside(), queue_stats.failed_jobs(start_of_day())

    def say() -> str:
        counts = {"aside": localised(aside["rows"]), "failed": localised(failed)}
        return gettext("%(aside)s set aside · %(failed)s failed today") % counts

    return Reading(
        "tasks",
        _("Tasks"),
        say,
        is_wrong=aside["again"] > 0,
        advice=_("The portal could not do something by itself, and tries again. The list says what; the log says why."),
        command="journalctl --unit=cluster-portal-worker --since=today",
        figures={"tasks_set_aside": aside["rows"], "tasks_failed_today": failed},
        url=reverse_lazy("admin:post_setaside_changelist"),
        because=frozenset({"mail_server"}),
    )


def mail_server() -> Reading:
    """What the watcher met when it last knocked: a page waits for no other server."""
    met = LOOKS.read().get("mail", {})

    def say() -> str:
        if not met:
            return gettext("Nobody has looked yet.")
        text = gettext("It did not answer at %(moment)s.") if met["fault"] else gettext("It answered at %(moment)s.")
        return text % {"moment": moment_of(met["at"])}

    return Reading(
        "mail_server",
        _("Mail server"),
        say,
        is_wrong=bool(met.get("fault")),
        is_known=bool(met),
        advice=_(
            "Codes and messages wait until it answers; nothing is lost. Look whether the server in EMAIL_URL runs "
            "and can be reached from the portal's machine."
        ),
        figures={"mail_server_up": int(not met["fault"])} if met else {},
        patience=TWICE,
    )


def backup() -> Reading:
    """When the last good one was begun. A new portal has a day for its first, the demo needs none.

    A machine that was off over the weekend makes it as it starts, and has an hour for that.
    """
    last = last_backup()
    is_old = last is not None and timezone.now() - last.time > BACKUP_AGE

    def say() -> str:
        if last is None:
            return gettext("There is none.")
        sizes = {"moment": format_moment(last.time), "size": file_size(last.size)}
        return gettext("%(moment)s, %(size)s") % sizes

    return Reading(
        "backup",
        _("Last backup"),
        say,
        is_wrong=is_old if last else not settings.DEMO,
        is_known=last is not None,
        advice=_(
            "What is lost now is lost for good. Make one now and read what it says; then look why none is made every "
            "night."
        ),
        command="systemctl start cluster-portal-backup; journalctl --unit=cluster-portal-backup",
        figures={"backup_timestamp_seconds": last.time.timestamp() if last else 0},
        patience=math.inf if has_begun_within(HOUR) else 0 if last else BACKUP_AGE.total_seconds(),
    )


def errors() -> Reading:
    """Answers of 500 and more."""
    return pages(
        request_metrics.ERRORS,
        _("Errors today"),
        _("Visitors meet error pages. The log names the cause. If it began with a new release, go back to the last."),
        "journalctl --unit=cluster-portal-web --since=today",
    )


def slow_pages() -> Reading:
    return pages(
        request_metrics.SLOW_PAGES,
        _("Slow pages today"),
        _("Visitors wait. Look at what else keeps the machine busy, and at the pages that are named."),
    )


def pages(kind: str, title: Words, advice: Words, command: str = "") -> Reading:
    book = request_metrics.counted(kind)
    count = sum(times for times, _longest in book["pages"].values())
    latest = book["latest"][-MANY[kind] :]
    return Reading(
        kind,
        title,
        lambda: localised(count) if count else gettext("None."),
        is_wrong=len(latest) == MANY[kind] and time.time() - latest[0] < HOUR,
        advice=advice,
        command=command,
        figures={f"pages_{kind}_today": count},
    )


def watcher() -> Reading:
    """Whether somebody looks at all of this every minute; in the demo nobody has to."""
    at = LOOKS.read().get("looked_at", 0)

    def say() -> str:
        return gettext("Last checked: %(moment)s.") % {"moment": moment_of(at)} if at else gettext("Never seen.")

    return Reading(
        "watcher",
        _("Watcher"),
        say,
        is_wrong=time.time() - at > WATCHER_SILENT and not (settings.PLAIN_HTTP and not at),
        is_known=bool(at),
        advice=_("Nobody is told when something breaks. Have the watcher started again: it looks every minute."),
        command="systemctl enable --now cluster-portal-watch.timer",
        figures={"watcher_last_look_timestamp_seconds": at},
        patience=TWICE,  # when the machine starts, the worker may be the first
    )


def start_of_day() -> dt.datetime:
    return timezone.make_aware(dt.datetime.combine(today(), dt.time.min))
