"""The number of firms reached, for indicators and handover criteria. "firms-reached" counts courses only."""

import datetime as dt
from functools import partial
from typing import Any

from django.db.models import Exists, IntegerField, Subquery
from django.db.models.functions import NullIf
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.registries.measures import Measure
from reach.domain.sources import COURSES, KINDS, sources
from trainings.domain.firm_counts import (
    UNRECORDED_REASON,
    firms_cell,
    lacks_firms,
    recorded_firms_in_sql,
    trained_between,
)

# A measure's query is built once and reused, so it cannot hold the time. Bids count once their request is closed.
NO_DEADLINE_REACHED = dt.datetime(1970, 1, 1, tzinfo=dt.UTC)


class RowCount(Subquery):
    """Django cannot count the rows of a union inside an expression."""

    template = "(SELECT COUNT(*) FROM (%(subquery)s) AS firms)"
    output_field = IntegerField()


def firms_by_source(plan: Any, first: Any, last: Any, *, of_plan: bool) -> list[tuple[str, Any]]:
    return [
        (source.kind, source.between(first, last).filter(**({source.plan: plan} if of_plan else {})).values("reached"))
        for source in sources(now=NO_DEADLINE_REACHED)
        if source.plan or not of_plan
    ]


def people_trained(plan: Any, first: Any, last: Any, *, of_plan: bool) -> Any:
    people = trained_between(first, last)
    return people.filter(course__plan=plan) if of_plan else people


def count(plan: Any, first: Any, last: Any, *, of_plan: bool) -> NullIf:
    firms, *others = (rows for _kind, rows in firms_by_source(plan, first, last, of_plan=of_plan))
    trained = people_trained(plan, first, last, of_plan=of_plan)
    return recorded_firms_in_sql(RowCount(firms.union(*others).order_by()), trained=trained)


def is_minimum(plan: Any, first: Any, last: Any, *, of_plan: bool) -> Exists:
    return lacks_firms(people_trained(plan, first, last, of_plan=of_plan))


def breakdown(plan: Any, first: Any, last: Any, *, of_plan: bool) -> tuple[list[str], list[list[Any]]]:
    by_kind: dict[str, set[int]] = {}
    for kind, rows in firms_by_source(plan, first, last, of_plan=of_plan):
        by_kind.setdefault(kind, set()).update(row["reached"] for row in rows)
    unknown = people_trained(plan, first, last, of_plan=of_plan).with_unknown_firm().count()
    counts: dict[str, int | str] = {kind: len(firms) for kind, firms in by_kind.items()}
    counts[COURSES] = firms_cell(len(by_kind[COURSES]), unknown=unknown)
    lines = [[str(KINDS[kind]), number] for kind, number in counts.items()]
    total = firms_cell(len(set().union(*by_kind.values())), unknown=unknown)
    return [_("Type"), _("Firms")], [*lines, [_("Total, each firm once"), total]]


MEASURES = (
    Measure(
        "plan-reach",
        gettext_lazy("firms reached by this plan in any way"),
        partial(count, of_plan=True),
        partial(breakdown, of_plan=True),
        minimum=partial(is_minimum, of_plan=True),
        unrecorded=UNRECORDED_REASON,
    ),
    Measure(
        "cluster-reach",
        gettext_lazy("firms reached by the cluster in any way"),
        partial(count, of_plan=False),
        partial(breakdown, of_plan=False),
        minimum=partial(is_minimum, of_plan=False),
        is_general=True,
        unrecorded=UNRECORDED_REASON,
    ),
)
