import logging

from django.core.management.base import BaseCommand

from core import governance, maintenance, modules
from post.models import SetAside
from post.tasks.clock import jobs
from post.tasks.date_check import accept_date, is_far_from
from post.tasks.failed_jobs import forget_solved, set_aside
from post.tasks.heartbeat import move, show_life

logger = logging.getLogger(__name__)


class Command(BaseCommand):
    help = "Run every scheduled job once. Safe to run more than once. It takes the computer's date as right."

    def handle(self, *args, **options):
        """One job's failure does not stop the others; staff are told, and the exit status says whether all went."""
        if maintenance.is_resting():
            self.stdout.write("The portal is being upgraded. The jobs will run next time.")
            return
        show_life()  # where there is no worker, this is one
        began = accept_date()
        failed = {}
        for name, job in jobs().items():
            if is_far_from(began):
                self.stdout.write("The computer's date has changed. The remaining jobs were not run.")
                return
            move()
            try:
                if modules.allows("jobs", name):
                    with governance.as_of():
                        job()
            except Exception as error:
                logger.exception("tick: %s failed", name)
                failed[name] = error
        tell_staff(failed)
        if failed:
            self.stderr.write(f"failed: {', '.join(failed)}")
            raise SystemExit(1)


def tell_staff(failed):
    """Jobs that failed as a whole stand at the desk until they went well again."""
    try:
        SetAside.objects.filter(row="").exclude(job__in=failed).delete()
        for name, error in failed.items():
            set_aside(name, "", error)
        forget_solved()
    except Exception:
        logger.exception("tick: the failures could not be recorded")
