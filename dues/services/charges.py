"""Setting a year's fees and charging the members."""

from collections.abc import Mapping, Sequence

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from accounts.models import User
from dues.domain.liability import is_charged_by_default, is_liable, joined_on, with_standing
from dues.models import MONTHS, MOST_RIALS, Charge, FeeSchedule
from dues.services.payments import locked_account, may_waive, required_reason
from filing.services import record_change, record_changes
from members.models import Firm
from persian.jalali import today
from persian.numbers import rial


def lock_schedule(schedule: FeeSchedule) -> FeeSchedule:
    """Nobody is charged at the old fee while it is being changed."""
    return FeeSchedule.objects.select_for_update().get(pk=schedule.pk)


@transaction.atomic
def put_fees_in_force(
    *, schedule: FeeSchedule, by: User, former: FeeSchedule | None = None, to_everyone: bool = True
) -> None:
    """Call it when a schedule was saved; ``former`` is the row as it was before. It adds no charge.

    A change applies to whoever is charged from now on, and with ``to_everyone`` to the existing charges too.
    """
    record_change(schedule, by=by, old="", new="recorded")
    if former:
        for size in Firm.Size.values:
            schedule.charges.filter(size=size, amount=None).update(amount=former.fee_for(size))
    if to_everyone and (charges := recalculated(schedule, former)):
        Charge.objects.bulk_update(charges, ["amount", "months"], batch_size=500)
        record_change(schedule, by=by, old="", new="fee recalculated")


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


def chargeable_firms() -> QuerySet[Firm]:
    """Present and former members."""
    return Firm.objects.filter(active_since__isnull=False, merged_into=None)


def draft_charges(schedule: FeeSchedule, firms: QuerySet[Firm]) -> list[Charge]:
    """Unsaved charges for those of the firms that are liable and have none. The schedule may be unsaved too."""
    charged = Charge.objects.filter(schedule__year=schedule.year).values("firm")
    uncharged = with_standing(firms.filter(active_since__lte=schedule.ends_on).exclude(pk__in=charged))
    return [new_charge(schedule, firm) for firm in uncharged.order_by("sort_text", "pk") if is_liable(firm, schedule)]


def draft_default_charges(schedule: FeeSchedule) -> list[Charge]:
    """Those of today's active members, which a new fee or the scheduled job adds."""
    return draft_charges(schedule, Firm.objects.active())


def charge_members(schedule: FeeSchedule) -> None:
    """Charge the active members who have no charge yet, once the year has begun. Idempotent."""
    if today() < schedule.starts_on:
        return
    if draft_default_charges(schedule):
        with transaction.atomic():
            Charge.objects.bulk_create(draft_default_charges(lock_schedule(schedule)), ignore_conflicts=True)
    cancelled = schedule.charges.filter(months=0, merged_into=None).select_related("firm")
    for charge in with_standing(cancelled, "firm__"):
        if is_charged_by_default(charge.firm, schedule):  # admitted again after an admission was undone
            with transaction.atomic():
                set_months(charge, schedule.months_from(joined_on(charge.firm, schedule)), None)


def charge_new_members() -> None:
    """A scheduled job: it charges everybody when a year begins, and then whoever joins."""
    for schedule in FeeSchedule.objects.filter(starts_on__lte=today(), ends_on__gte=today()):
        charge_members(schedule)


def missing_charges(schedule: FeeSchedule) -> list[Charge]:
    """Unsaved charges for the firms that were members during the year and have none, such as those that have left."""
    return [] if today() < schedule.starts_on else draft_charges(schedule, chargeable_firms())


@transaction.atomic
def save_charges(*, charges: Sequence[Charge], by: User) -> None:
    """Save drafts that ``by`` has seen."""
    Charge.objects.bulk_create(charges)
    record_changes(charges, by=by, old="", new="recorded")


@transaction.atomic
def add_missing_charges(*, schedule: FeeSchedule, shown: Mapping[int, int | None], by: User) -> list[Charge]:
    """Save the ``missing_charges()`` of some firms. ``shown`` has their IDs with the amounts that were confirmed.

    Idempotent. Raises ValidationError if an amount is now another.
    """
    charges = [charge for charge in missing_charges(lock_schedule(schedule)) if charge.firm_id in shown]
    if any(charge.amount != shown[charge.firm_id] for charge in charges):
        raise ValidationError(_("The amounts have changed, so nobody was charged. Check them and confirm again."))
    save_charges(charges=charges, by=by)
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
