"""When a number of firms is unknown: people were trained, and no firm was counted.

A list of learners may have only names, so a 0 would claim what nobody recorded. If nobody was trained, 0 is true.
"""

from typing import Any

from django.db.models import Case, Exists, IntegerField, QuerySet, Value, When
from django.db.models.functions import NullIf

from persian.wording import gettext as _
from persian.wording import gettext_lazy
from trainings.models import Course, Enrolment

UNRECORDED_REASON = gettext_lazy("People were trained, but none of them has a recorded firm.")


def recorded_firms(firms: int, *, trained: int) -> int | None:
    """Return the number of firms, or None where it is unknown."""
    return None if trained and not firms else firms


def recorded_firms_in_sql(firms: Any, *, trained: QuerySet[Enrolment]) -> NullIf:
    """``recorded_firms`` as a query expression."""
    unknown_count = Case(When(Exists(trained), then=Value(0)), default=None, output_field=IntegerField())
    return NullIf(firms, unknown_count, output_field=IntegerField())


def firms_cell(firms: int, *, trained: int) -> int | str:
    """Return the number of firms for a breakdown, or the words for an unknown one."""
    count = recorded_firms(firms, trained=trained)
    return _("not recorded") if count is None else count


def trained_between(first: Any, last: Any) -> QuerySet[Enrolment]:
    """Those who came to a course that ended in the period, with or without a firm. Both days are included."""
    came = (Enrolment.State.COMPLETED, Enrolment.State.FAILED)
    ended = {"course__state": Course.State.CLOSED, "course__ends_on__gte": first, "course__ends_on__lte": last}
    return Enrolment.objects.filter(state__in=came, **ended)
