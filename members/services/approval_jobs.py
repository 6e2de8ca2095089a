"""The worker's side of “Approve all”: a long list is approved batch by batch, and a stopped run is continued."""

import datetime as dt
from contextlib import suppress

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from accounts.models import User
from members.models import ApprovalJob, Firm, ImportJob
from members.services.import_approval import approvable, approve_unchanged, invitable
from members.services.membership import require_past
from members.services.staff_entry import invite_usable_contact
from persian.jalali import today
from post.tasks.leases import DONE, end, ordered, run_oldest, tell

APPROVED_AT_A_TIME = 25  # on SQLite, everybody else who saves waits for the batch
PERMISSION = "members.approve_firm"


@transaction.atomic
def order_approval(
    *, source: ImportJob, by: User, channel: str = "", joined_on: dt.date | None = None, invites: bool = False
) -> ApprovalJob:
    """Idempotent: while an approval of this import is open, it is returned with its own choices."""
    require_past(joined_on or today())
    choices = {"channel": channel, "joined_on": joined_on, "invites": invites}
    job: ApprovalJob = ordered(ApprovalJob.objects.filter(source=source), by=by, source=source, **choices)[0]
    return job


def run_waiting() -> int:
    count: int = run_oldest(ApprovalJob.objects.select_related("source"), run)
    return count


def run(job: ApprovalJob) -> None:
    """A firm that was changed after the order stays pending: the approver has not seen it so."""
    changed = Firm.history.filter(history_date__gt=job.at).values("id")
    firms = approvable(job.source, job.by).order_by("pk")
    keys = list(firms.values_list("pk", flat=True))
    tell(job, total=job.done + len(keys))
    for start in range(0, len(keys), APPROVED_AT_A_TIME):
        chunk = keys[start : start + APPROVED_AT_A_TIME]
        # Read outside the transaction: this is when others get their turn to write to SQLite.
        batch = list(firms.filter(pk__in=chunk).exclude(pk__in=changed.filter(id__in=chunk)))
        approve_counted(job, batch, approver(job))
    if job.invites:
        invite_contacts(job)
    end(job, DONE)


def approver(job: ApprovalJob) -> User:
    """Who gave the order, with the roles of this moment. Raises ValidationError."""
    user: User = User.objects.get(pk=job.by_id)
    if not user.has_perm(PERMISSION):
        raise ValidationError(_("The person who chose “Approve all” can no longer approve members."))
    return user


@transaction.atomic
def approve_counted(job: ApprovalJob, firms: list[Firm], by: User) -> None:
    """The batch and its count are saved together, and only while this worker has the lease."""
    approved, _refusals = approve_unchanged(firms=firms, by=by, channel=job.channel, joined_on=job.joined_on)
    tell(job, done=F("done") + approved)


def invite_contacts(job: ApprovalJob) -> None:
    for firm in invitable(job.source).order_by("pk"):
        by = approver(job)
        with suppress(ValidationError), transaction.atomic():
            invite_usable_contact(firm=firm, by=by)
            tell(job, invited=F("invited") + 1)
