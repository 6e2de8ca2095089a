"""The number of different firms that were reached in a period."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass

from django.db.models import BigIntegerField, F, Value
from django.db.models.functions import Cast

from persian.jalali import today
from reach.domain.sources import KINDS, sources


@dataclass(frozen=True)
class Reach:
    """Each number counts a firm once, so the parts usually add up to more than the total.

    ``by_kind`` has every key of ``KINDS``. ``by_plan`` is keyed by the plan's primary key and omits plans without any.
    """

    firm_ids: frozenset[int]
    by_kind: dict[str, int]
    by_plan: dict[int, int]

    @property
    def total(self) -> int:
        return len(self.firm_ids)


def firms_reached(first: dt.date, last: dt.date) -> Reach:
    """Both days are included, and nothing counts before it has happened. One query.

    Merged records are one firm. A firm that left later still counts, and so does what a module that is now off holds.
    """
    no_plan = Cast(Value(None), BigIntegerField())
    parts = [
        source.between(first, min(last, today()))
        .annotate(of_kind=Value(source.kind), of_plan=F(source.plan) if source.plan else no_plan)
        .values_list("reached", "of_kind", "of_plan")
        for source in sources()
    ]
    by_kind: dict[str, set[int]] = {kind: set() for kind in KINDS}
    by_plan: dict[int, set[int]] = defaultdict(set)
    for firm, kind, plan in parts[0].union(*parts[1:]).order_by():
        by_kind[kind].add(firm)
        if plan is not None:
            by_plan[plan].add(firm)
    return Reach(
        firm_ids=frozenset().union(*by_kind.values()),
        by_kind={kind: len(firms) for kind, firms in by_kind.items()},
        by_plan={plan: len(firms) for plan, firms in by_plan.items()},
    )


def days_reached(first: dt.date, last: dt.date) -> list[tuple[int, dt.date]]:
    """The (firm, day) pairs behind ``firms_reached``, for counting several periods with one query."""
    parts = [source.between(first, min(last, today())).values_list("reached", "day") for source in sources()]
    return list(parts[0].union(*parts[1:]).order_by())
