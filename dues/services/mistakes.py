"""Deleting a yearly fee or a charge that was entered by mistake, and following a corrected membership."""

import datetime as dt
from collections.abc import Iterator

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.mistakes import Delete, delete_mistake, register
from dues import notifications
from dues.domain.liability import count_liable_months, is_charged_by_default, is_liable
from dues.models import Charge, FeeSchedule
from dues.services.charges import add_charge, set_months
from dues.services.payments import locked_account, may_waive
from members.models import Firm
from persian.digits import localised
from persian.numbers import rial


def register_rules() -> None:
    """Charges and waivers go. Money, even if reversed, has a numbered receipt and refuses the deletion."""
    for link in ("schedule", "firm", "merged_into"):
        register(f"dues.Charge.{link}", Delete())
    for link in ("charge", "enrolment"):
        register(f"dues.Payment.{link}", Delete(unless=Q(is_waiver=False)))
    register("dues.Reversal.payment", Delete(is_listed=False))


def check_deletion(row: FeeSchedule | Charge, by: User) -> None:
    if isinstance(row, FeeSchedule):
        return
    if is_charged_by_default(row.firm, row.schedule):
        raise ValidationError(_("Every member of that year is charged. Change this member’s fee instead."))
    if not may_waive(row, by):
        raise ValidationError(_("You represent this member, so someone else must waive its dues."))


@transaction.atomic
def delete_dues(*, row: FeeSchedule | Charge, why: str, by: User) -> None:
    check_deletion(row, by)
    delete_and_announce(row, why=why, by=by)


def delete_and_announce(row: FeeSchedule | Charge, *, why: str, by: User) -> None:
    """Members who had a reminder or a waiver are told that they owe nothing."""
    charges = Charge.objects.filter(Q(schedule=row) if isinstance(row, FeeSchedule) else Q(pk=row.pk), merged_into=None)
    told = charges.filter(Q(reminder_stage__gt=0) | Q(payments__isnull=False), schedule__is_sample=False).distinct()
    notifications.announce_deletion(list(told.select_related("schedule", "firm")))
    delete_mistake(row, by=by, why=why, is_personal=isinstance(row, Charge))


def follow_membership(firm: Firm, by: User) -> None:
    """After a joining date was corrected or an admission undone. A typed fee stays while the firm is a member.

    A charge for a year that it does not owe is deleted. If it has entries its fee becomes 0, so that they stay.
    """
    for row in Charge.objects.filter(firm=firm, merged_into=None).order_by("pk"):
        account = locked_account(row)
        charge = account.subject
        months = count_liable_months(firm, row.schedule)
        if months == charge.months or (charge.months is None and firm.active_since):
            continue
        recalculate(row, months, by)


def recalculate(row: Charge, months: int, by: User) -> bool:
    """False if the charge was deleted."""
    account = locked_account(row)
    charge = account.subject
    if not may_waive(charge, by):
        raise ValidationError(_("You represent this member, so someone else must set its fee."))
    if months or account.payments or charge.receipts.exists():
        set_months(charge, months, by)
        return True
    delete_and_announce(charge, why=_("The firm was not a member in that year."), by=by)
    return False


def follow_departure(firm: Firm, by: User, first: dt.date, last: dt.date) -> Iterator[str]:
    """A member owes the year in which it leaves, so only a year that began between the two days can change."""
    for schedule in FeeSchedule.objects.filter(starts_on__range=(first, last)).order_by("year"):
        yield from follow_year(firm, by, schedule)


def follow_rejoining(firm: Firm, by: User, first: dt.date, last: dt.date) -> Iterator[str]:
    """A returning member pays as a new one does, so the years of both days can change too."""
    for schedule in schedules_between(first, last):
        yield from follow_year(firm, by, schedule)


def follow_suspension(firm: Firm, by: User, first: dt.date, last: dt.date) -> Iterator[str]:
    """As if it had been entered on its day: a member is not charged for a year until it is active in it."""
    for schedule in schedules_between(first, last):
        is_charged = schedule.charges.filter(firm=firm, merged_into=None).exclude(months=0).exists()
        if is_liable(firm, schedule) != is_charged:
            yield from follow_year(firm, by, schedule)


def schedules_between(first: dt.date, last: dt.date) -> QuerySet[FeeSchedule]:
    return FeeSchedule.objects.filter(starts_on__lte=last, ends_on__gte=first).order_by("year")


def follow_year(firm: Firm, by: User, schedule: FeeSchedule) -> Iterator[str]:
    """Add, recalculate or remove the firm's charge for one year, and say so."""
    charge = schedule.charges.filter(firm=firm, merged_into=None).first()
    months = count_liable_months(firm, schedule)
    is_typed_fee = charge is not None and charge.months is None
    if months == (charge.months if charge else 0) or (months and is_typed_fee):
        return
    text = _("The dues for %(year)s were recalculated. Check them under “Dues”.")
    if charge is None:
        add_charge(schedule=schedule, firm=firm, by=by)
    elif not recalculate(charge, months, by):
        text = _("The unpaid dues for %(year)s were removed.")
    elif not months and locked_account(charge).credit:
        text = _(
            "The firm owes no dues for %(year)s. Its payments stay on record, as a refund due. If the cluster "
            "keeps the money, set the firm’s fee under “Dues”."
        )
    yield text % {"year": localised(schedule.year)}
    if charge and is_typed_fee:
        text = _("A fee of %(amount)s had been set for this firm. If you undo this, set it again.")
        yield text % {"amount": rial(charge.amount)}
