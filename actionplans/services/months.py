"""Closing a month for entries, and opening it again with a reason."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.domain.colleagues import staff_with
from actionplans.models import MonthLock
from council.models import ProgramYear
from filing.services import record_change
from persian import clock, jalali

OPEN, LOCKED = "open", "locked"


@transaction.atomic
def lock_month(*, year, month, by):
    """Close a month that has ended: no entry is recorded for its days any more. ``month``: 1 to 12, Jalali."""
    year = ProgramYear.objects.select_for_update().get(pk=year.pk)
    row = MonthLock(year=year, month=month, is_locked=True, by=by)
    row.full_clean()
    check_can_lock(year, month)
    return saved(row, by, OPEN, LOCKED)


@transaction.atomic
def unlock_month(*, year, month, by, reason):
    """Open a locked month again. The reason is kept and shown."""
    year = ProgramYear.objects.select_for_update().get(pk=year.pk)
    row = MonthLock(year=year, month=month, is_locked=False, reason=reason, by=by)
    row.full_clean()
    check_can_unlock(year, month)
    return saved(row, by, LOCKED, OPEN)


def has_ended(year: ProgramYear, month: int) -> bool:
    return bool(jalali.month_bounds(year.year, month)[1] < jalali.today())


def check_can_lock(year: ProgramYear, month: int) -> None:
    if month in MonthLock.objects.locked_months(year):
        raise ValidationError(_("The month is already closed."))
    if not has_ended(year, month):
        raise ValidationError(_("The month has not ended yet."))


def check_can_unlock(year: ProgramYear, month: int) -> None:
    if month not in MonthLock.objects.locked_months(year):
        raise ValidationError(_("The month is not closed."))


def may_unlock(user):
    """Whoever closes months may also reopen them, if nobody else can."""
    if user.has_perm("actionplans.unlock_month"):
        return True
    others = staff_with("actionplans.unlock_month")
    return user.has_perm("actionplans.lock_month") and not others.exists()


def saved(row, by, old, new):
    row.at = clock.now()
    row.save(force_insert=True)
    record_change(row, by=by, old=old, new=new, why=row.reason)
    return row
