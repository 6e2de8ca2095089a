from functools import partial

from django.core.management.base import BaseCommand

from post.delivery import deliver_due
from post.tasks import heartbeat
from post.tasks.clock import works
from post.tasks.supervisor import watch
from post.tasks.worker import attempt, run_clock, work


class Command(BaseCommand):
    help = "Send the outbox every few seconds and run scheduled jobs every minute, until stopped by Ctrl-C or SIGTERM."

    def add_arguments(self, parser):
        parser.add_argument("--every", type=float, default=3, help=("seconds between checks of the outbox"))
        parser.add_argument("--once", action="store_true", help=("run each once, then exit"))

    def handle(self, *args, every, once, **options):
        if not once:
            watch(partial(work, every=every))
            return
        for one in (heartbeat.show_life, deliver_due, *works().values(), run_clock):
            attempt(one)
