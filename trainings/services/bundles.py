"""The files of PDFs that an issue leaves behind: kept for a month, gone at once when they name a removed person."""

import datetime as dt

from filing.made import forget_files_of
from filing.made import remove_files as remove_bundles
from post.tasks.leases import ordered
from trainings.domain.certificates import awaiting_certificate
from trainings.models import CertificateJob, Course

__all__ = ["remove_bundles"]
KEPT_FOR = dt.timedelta(days=30)


def forget_bundles():
    """What the clock does: certificates are made again from their rows at any time, so a bundle need not stay."""
    forget_files_of(CertificateJob.objects, KEPT_FOR)


def remake_bundle(course, *, by):
    """After a change of which certificates are valid: delete the course's bundle, and ask the worker for a new one.

    The job also issues what is missing. So if somebody is owed a certificate, it waits for the office's click.
    """
    bundles = course.certificate_jobs.filter(file__isnull=False)
    had_bundle = bundles.exists()
    remove_bundles(bundles)
    is_complete = course.state == Course.State.CLOSED and not awaiting_certificate().filter(course=course).exists()
    if had_bundle and is_complete:
        ordered(course.certificate_jobs, by=by)


def bundles_visible_to(user):
    """The ids of the stored files that this user may open: who issues certificates."""
    jobs = CertificateJob.objects.filter(file__isnull=False)
    return (jobs if user.has_perm("trainings.issue_certificate") else jobs.none()).values("file_id")
