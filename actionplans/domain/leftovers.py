"""A year's open items, for closing it and for planning the next."""

import datetime as dt
import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, fields
from typing import Any

from django.db.models import Exists, OuterRef, Q

from actionplans.domain.progress.figures import default_day
from actionplans.domain.visit_schedule import missed_since
from actionplans.models import (
    ActionPlan,
    Activity,
    Funding,
    Indicator,
    IndicatorReading,
    LeadReport,
    PlanProposal,
    ProgressEntry,
)
from actionplans.models.plan import ActivityQuerySet
from actionplans.models.undecided import undecided
from core import cluster_settings
from council.models import Decision, Meeting, ProgramYear


@dataclass(frozen=True)
class OpenInYear:
    """A year's open items, grouped by what closing does to them."""

    proposed: list[Decision]  # these block closing: a closed year takes no decisions
    entries: list[ProgressEntry]
    readings: list[IndicatorReading]
    returned: list[Activity | Indicator]
    sent: list[LeadReport]
    unfinished: list[Activity]
    unpaid: list[Any]  # commitments with ``paid``
    pledged: list[Funding]
    meetings: list[Meeting]
    visits: list[dt.date]  # due dates of missed visits

    @property
    def version(self) -> str:
        """A digest of the open items, posted back to detect changes since the page was rendered."""
        rows = [(field.name, row) for field in fields(self) for row in getattr(self, field.name)]
        keys = [f"{name}:{getattr(row, 'pk', row)}" for name, row in rows]
        return hashlib.sha256("\n".join(keys).encode()).hexdigest()[:16]

    def __bool__(self) -> bool:
        return any(getattr(self, field.name) for field in fields(self))


def open_in(year: ProgramYear) -> OpenInYear:
    """What is open in a year now. Ten queries."""
    reports = ProgressEntry.objects.waiting().filter(activity__plan__year=year)
    readings = IndicatorReading.objects.waiting().filter(indicator__plan__year=year)
    returned = Activity.objects.filter(plan__year=year).returned()
    indicators = Indicator.objects.filter(
        plan__year=year, pk__in=IndicatorReading.objects.to_correct().values("indicator")
    )
    sent = LeadReport.objects.waiting().of_year(year)
    money = Funding.objects.filter(plan__year=year).select_related("plan__year", "institution", "decision")
    meetings = year.meetings.filter(state__in=[Meeting.State.HELD, Meeting.State.CONFIRMED]).select_related("year")
    return OpenInYear(
        proposed=list(proposed_for(year)),
        entries=list(reports.select_related("activity__plan__year").order_by("as_of", "pk")),
        readings=list(readings.select_related("indicator__plan__year").order_by("as_of", "pk")),
        returned=[
            row
            for rows in (returned, indicators)
            for row in rows.select_related("plan__year").order_by("plan__number", "number")
        ],
        sent=list(sent.order_by("pk")),
        unfinished=list(unfinished_activities(year)),
        unpaid=list(money.unpaid().order_by("plan__number", "pk")),
        pledged=list(money.pledged_only().order_by("plan__number", "pk")),
        meetings=list(meetings.order_by("number")),
        visits=missed_since(year) if year.state == ProgramYear.State.RUNNING else [],
    )


def proposed_for(year: ProgramYear) -> Iterable[Decision]:
    """Decisions that the council has yet to take on plans and money of the year."""
    plans = PlanProposal.objects.filter(decision=OuterRef("pk"), plan__year=year)
    money = Funding.objects.filter(decision=OuterRef("pk"), plan__year=year)
    rows = Decision.objects.filter(undecided(""), Exists(plans) | Exists(money))
    return rows.select_related("agenda_item__meeting__year").order_by("pk")


def unfinished_activities(year: ProgramYear) -> ActivityQuerySet:
    """The activities of a year that are not complete yet, in the order of their plans. One query.

    Each has ``standing``: its newest figure in percent, None before the first report. Those of stopped plans and those
    that a later baseline dropped are not among them. A copy in another year refers back by ``Activity.continues``.
    """
    rows = Activity.objects.filter(plan__year=year, plan__approved_by__isnull=False)
    rows = rows.exclude(plan__state=ActionPlan.State.STOPPED).in_newest_baseline()
    rows = rows.with_standing(as_of=default_day(year)).select_related("plan__year")
    return rows.filter(Q(standing__isnull=True) | Q(standing__lt=100)).order_by("plan__number", "number")


def default_after_year(year: ProgramYear) -> str:
    """Unfinished work continues, unless the programme ends with this year and no network has taken over."""
    cluster = cluster_settings.cluster()
    is_last = cluster is not None and not cluster.allows_year(year.ordinal + 1)
    return Activity.AfterYear.ENDS if is_last else Activity.AfterYear.GOES_ON
