"""``manage.py watch``: run the monitor's health checks once and send alerts. A timer calls it every minute."""

from typing import Any

from django.conf import settings
from django.core.management.base import CommandParser

from core.commands import TranslatedCommand
from core.db.timeouts import PAGES, limit_waits
from ops.monitoring.alerts import remember_people
from ops.monitoring.health_checks import read_all
from ops.monitoring.incidents import has_looked, notice
from ops.monitoring.probes import (
    knock_at_the_bucket,
    knock_at_the_mail_server,
    knock_at_the_web_server,
    probe_site,
)
from ops.monitoring.webhooks import call


class Command(TranslatedCommand):
    help = "Run every health check once, and alert the administrators if the status has changed."

    requires_system_checks = []  # the other commands do them; this one begins every minute

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("--show", action="store_true", help=("print each measurement"))

    def handle(self, *args: Any, show: bool, **options: Any) -> None:
        """Silent, for cron. Exits with 1 and skips WATCH_PING_URL if an alert reached nobody."""
        limit_waits(PAGES, has_pool=False)
        has_looked()
        knock_at_the_mail_server()
        knock_at_the_web_server()
        probe_site()
        knock_at_the_bucket()
        remember_people()
        readings = read_all()
        for reading in readings if show else []:
            verdict = "WRONG" if reading.is_wrong else "well " if reading.is_known else "?    "
            self.stdout.write(f"{verdict} {reading.title}: {reading.say()}")
        if not self.in_portal_language(lambda: notice(readings)):
            self.stderr.write("The status changed, but no one could be notified.")
            raise SystemExit(1)
        if settings.WATCH_PING_URL:
            call(settings.WATCH_PING_URL)
