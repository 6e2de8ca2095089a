"""Returning reports and readings after they were verified."""

from collections.abc import Sequence

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import IndicatorReading, ProgressEntry
from actionplans.services.verification import hold, return_entry, return_reading


@transaction.atomic
def return_verified(*, rows: Sequence[ProgressEntry | IndicatorReading], reason: str, by: User) -> None:
    """Return all of them or none. Earlier verdicts stay. Raises ValidationError if one is no longer verified."""
    for row in rows:
        hold(type(row), row)
        if not type(row).objects.verified().filter(pk=row.pk).exists():
            raise ValidationError(_("“%(report)s” is no longer verified.") % {"report": row}, code="decided")
        if isinstance(row, ProgressEntry):
            return_entry(entry=row, by=by, reason=reason)
        else:
            return_reading(reading=row, by=by, reason=reason)
