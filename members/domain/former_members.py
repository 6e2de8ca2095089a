"""A former member still counts for what happened before it left."""

import datetime as dt
from typing import Any

from django.db.models import Q, QuerySet

from members.models import Firm
from members.models.firm import was_member_on


def left_after(firm: Firm, day: dt.date) -> bool:
    return firm.left_on is not None and day < firm.left_on and not firm.is_erased


def active_or_left_after(day: Any) -> Q:
    return Q(state=Firm.State.ACTIVE) | Q(left_on__gt=day)


def members_as_of(day: Any) -> QuerySet[Firm]:
    """``Firm.objects.members_on()``, and those that have left since."""
    return Firm.objects.filter(active_or_left_after(day), was_member_on(day))
