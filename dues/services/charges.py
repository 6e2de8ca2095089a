"""Setting a year's fees and charging the members."""

import datetime as dt
from collections.abc import Collection

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from accounts.models import User
from dues.models import MONTHS, MOST_RIALS, Charge, FeeSchedule
from dues.services.payments import locked_account, may_waive, required_reason
from filing.services import record_change
from members.models import Firm
from members.services.membership import periods_of
from persian.jalali import today
from persian.numbers import rial


def lock_schedule(schedule: FeeSchedule) -> FeeSchedule:
    """Nobody is charged at the old fee while it is being changed."""
    return FeeSchedule.objects.select_for_update().get(pk=schedule.pk)


@transaction.atomic
def put_fees_in_force(
    *, schedule: FeeSchedule, by: User, former: FeeSchedule | None = None, to_everyone: bool = True
) -> None:
    """Call it when a schedule was saved; ``former`` is the row as it was before.

    A change applies to whoever is charged from now on, and with ``to_everyone`` to the existing charges too.
    """
    record_change(schedule, by=by, old="", new="recorded")
    if former:
        for size in Firm.Size.values:
            schedule.charges.filter(size=size, amount=None).update(amount=former.fee_for(size))
    if to_everyone and (charges := recalculated(schedule, former)):
        Charge.objects.bulk_update(charges, ["amount", "months"], batch_size=500)
        record_change(schedule, by=by, old="", new="fee recalculated")
    charge_members(schedule)


def recalculated(schedule: FeeSchedule, former: FeeSchedule | None) -> list[Charge]:
    """The charges that a change of the schedule would alter, unsaved. Amounts that were typed stay as they are."""
    has_new_rule = former is None or former.newcomers_pay != schedule.newcomers_pay
    rows = schedule.charges.filter(merged_into=None).filter(months__gt=0)
    changed = []
    for charge in rows.select_related("firm").prefetch_related("firm__gaps"):
        months = schedule.months_from(joined_on(charge.firm, schedule)) if has_new_rule else charge.months or MONTHS
        has_new_fee = former is None or former.fee_for(charge.size) != schedule.fee_for(charge.size)
        amount = schedule.fee_for(charge.size, months)
        if months != charge.months or (has_new_fee and amount != charge.amount):
            charge.amount = amount
            charge.months = months
            changed.append(charge)
    return changed


def joined_on(firm: Firm, schedule: FeeSchedule) -> dt.date | None:
    """When the firm joined, or rejoined if it was away as the year began."""
    back = (gap.rejoined_on for gap in firm.gaps.all() if gap.left_on <= schedule.starts_on < gap.rejoined_on)
    return next(back, firm.active_since)


def was_member(firm: Firm, schedule: FeeSchedule) -> bool:
    return any(start <= schedule.ends_on and end > schedule.starts_on for start, end in periods_of(firm))


def set_months(charge: Charge, months: int, by: User | None) -> None:
    """Charge for that part of the year, at the rate at which the member was charged."""
    schedule = charge.schedule
    former = charge.months
    if former and charge.amount is not None and charge.amount != schedule.fee_for(charge.size, former):
        charge.amount = charge.amount * months // former
    else:
        charge.amount = schedule.fee_for(charge.size, months)
    charge.months = months
    charge.save(update_fields=["amount", "months"])
    record_change(charge, by=by, old="", new="fee recalculated")


def new_charge(schedule: FeeSchedule, firm: Firm) -> Charge:
    months = schedule.months_from(joined_on(firm, schedule))
    amount = schedule.fee_for(firm.size, months)
    return Charge(schedule=schedule, firm=firm, size=firm.size, months=months, amount=amount, charged_on=today())


def liable_members(schedule: FeeSchedule) -> QuerySet[Firm]:
    """Today's members; for a past year, those of them who belonged at its end."""
    members: QuerySet[Firm] = Firm.objects.members_on(min(today(), schedule.ends_on))
    return members


def chargeable_firms() -> QuerySet[Firm]:
    """Present and former members."""
    return Firm.objects.filter(active_since__isnull=False, merged_into=None)


def uncharged(firms: QuerySet[Firm], schedule: FeeSchedule) -> QuerySet[Firm]:
    return firms.exclude(pk__in=schedule.charges.values("firm")).prefetch_related("gaps")


def charge_members(schedule: FeeSchedule) -> None:
    """Charge the members who have no charge yet, once the year has begun. Idempotent."""
    if today() < schedule.starts_on:
        return
    if new := list(uncharged(liable_members(schedule), schedule)):
        with transaction.atomic():
            schedule = lock_schedule(schedule)
            Charge.objects.bulk_create([new_charge(schedule, firm) for firm in new], ignore_conflicts=True)
    for charge in schedule.charges.filter(months=0, merged_into=None, firm__in=liable_members(schedule)):
        with transaction.atomic():  # admitted again after an admission was undone
            set_months(charge, schedule.months_from(joined_on(charge.firm, schedule)), None)


def charge_new_members() -> None:
    """A scheduled job: it charges everybody when a year begins, and then whoever joins."""
    for schedule in FeeSchedule.objects.filter(starts_on__lte=today(), ends_on__gte=today()):
        charge_members(schedule)


def missing_charges(schedule: FeeSchedule) -> list[Charge]:
    """Unsaved charges for the firms that were members during the year and have none, such as those that have left."""
    if today() < schedule.starts_on:
        return []
    firms = uncharged(chargeable_firms().filter(active_since__lte=schedule.ends_on), schedule)
    return [new_charge(schedule, firm) for firm in firms.order_by("sort_text", "pk") if was_member(firm, schedule)]


@transaction.atomic
def add_missing_charges(*, schedule: FeeSchedule, firms: Collection[int], by: User) -> list[Charge]:
    """Save the ``missing_charges()`` of the firms with these IDs. Idempotent."""
    charges = [charge for charge in missing_charges(lock_schedule(schedule)) if charge.firm_id in firms]
    for charge in charges:
        charge.save(force_insert=True)
        record_change(charge, by=by, old="", new="recorded")
    return charges


def set_amount(charge: Charge, amount: int, by: User) -> None:
    """A typed amount can do what a waiver does, so it follows the same rule."""
    if not 0 <= amount <= MOST_RIALS:
        raise ValidationError({"amount": _("The amount must be between 0 and %(most)s.") % {"most": rial(MOST_RIALS)}})
    if not may_waive(charge, by):
        raise ValidationError(_("You represent this member, so someone else must set its fee."))
    charge.amount = amount
    charge.months = None


@transaction.atomic
def add_charge(*, schedule: FeeSchedule, firm: Firm, by: User, amount: int | None = None) -> Charge:
    """Charge one present or former member for a year. Without ``amount`` it owes that year's fee for its size."""
    schedule = lock_schedule(schedule)
    if not chargeable_firms().filter(pk=firm.pk).exists():
        raise ValidationError({"firm": _("Only present and former members can be charged.")})
    if schedule.charges.filter(firm=firm).exists():
        raise ValidationError({"firm": _("This member has already been charged for that year.")})
    charge = new_charge(schedule, firm)
    if amount is not None and amount != charge.amount:
        set_amount(charge, amount, by)
    charge.save(force_insert=True)
    record_change(charge, by=by, old="", new="recorded")
    return charge


@transaction.atomic
def change_charge(*, charge: Charge, amount: int, reason: str, by: User) -> None:
    """Set one member's fee. Whatever it has paid above that becomes a refund due."""
    account = locked_account(charge)
    why = required_reason(reason)
    if amount != account.fee:
        set_amount(account.subject, amount, by)
        account.subject.save(update_fields=["amount", "months"])
        record_change(account.subject, by=by, old="", new="fee recalculated", why=why)


@transaction.atomic
def use_current_size(*, charge: Charge, by: User) -> None:
    """Charge the fee for the size that the member's record has now. Idempotent."""
    charge = locked_account(charge).subject
    if charge.has_outdated_size:
        months = charge.months or charge.schedule.months_from(joined_on(charge.firm, charge.schedule))
        charge.size = charge.firm.size
        charge.months = months
        charge.amount = charge.schedule.fee_for(charge.size, months)
        charge.save(update_fields=["size", "months", "amount"])
        record_change(charge, by=by, old="", new="fee recalculated")
