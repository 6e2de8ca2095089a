"""Setting a year's fees and charging the members."""

from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from dues.models import Charge, FeeSchedule
from filing.services import record_change
from members.models import Firm
from persian.jalali import today


@transaction.atomic
def put_fees_in_force(*, schedule: FeeSchedule, by: Any) -> None:
    """Call it when a schedule was saved. A corrected fee applies to everybody who is charged for that year."""
    record_change(schedule, by=by, old="", new="recorded")
    charge_members(schedule)


def liable_members(schedule: FeeSchedule) -> QuerySet[Firm]:
    """Today's members; for a past year, those of them who belonged at its end."""
    members: QuerySet[Firm] = Firm.objects.members_on(min(today(), schedule.ends_on))
    return members


def charge_members(schedule: FeeSchedule) -> None:
    """Charge the members who have no charge yet, once the year has begun. Idempotent."""
    if today() < schedule.starts_on:
        return
    new = liable_members(schedule).exclude(pk__in=schedule.charges.values("firm")).values_list("pk", "size")
    charges = [Charge(schedule=schedule, firm_id=firm, size=size or "micro", charged_on=today()) for firm, size in new]
    Charge.objects.bulk_create(charges, ignore_conflicts=True)


def charge_new_members() -> None:
    """A scheduled job: it charges everybody when a year begins, and then whoever joins."""
    for schedule in FeeSchedule.objects.filter(starts_on__lte=today(), ends_on__gte=today()):
        charge_members(schedule)


@transaction.atomic
def use_current_size(*, charge: Charge, by: Any) -> None:
    """Charge the fee for the size that the member's record has now. Idempotent."""
    charge = Charge.objects.select_for_update().order_by().get(pk=charge.pk)
    if charge.firm.size and charge.size != charge.firm.size:
        charge.size = charge.firm.size
        charge.save(update_fields=["size"])
        record_change(charge, by=by, old="", new="fee recalculated")
