"""The days on which staff used the portal."""

import datetime as dt

from django.db.models import F
from django.utils import timezone

from accounts.domain.current_user import AnyUser
from accounts.models import LastVisit, User
from persian.jalali import today


def record_visit(*, user: AnyUser) -> None:
    """Idempotent within a day. At a sign-in, call it while ``last_login`` still holds the one before."""
    if not isinstance(user, User) or not user.is_staff:
        return
    day = today()
    if LastVisit.objects.filter(user=user, day__lt=day).update(previous_day=F("day"), day=day):
        return
    # The first record of an account that is older than this table.
    signed_in_on = timezone.localdate(user.last_login) if user.last_login else day
    first = LastVisit(user=user, day=day, previous_day=signed_in_on if signed_in_on < day else None)
    LastVisit.objects.bulk_create([first], ignore_conflicts=True)


def previous_visit(user: User) -> dt.date | None:
    """The last day before today on which the user was here, whether or not today is recorded yet. One query."""
    days = LastVisit.objects.filter(user=user).values_list("day", "previous_day").first() or ()
    return next((day for day in days if day and day < today()), None)
