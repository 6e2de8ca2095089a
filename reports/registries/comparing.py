"""The programme's years side by side: what is read of them, and where frozen editions replace live figures."""

import datetime as dt
from dataclasses import dataclass, field, replace
from decimal import Decimal
from fractions import Fraction
from typing import Any

from django.db.models import Count

from actionplans.domain.budget.money import Sums, funding_lines
from actionplans.domain.progress.arithmetic import Point
from actionplans.domain.progress.facts import DisplayStatus
from actionplans.domain.progress.figures import progress_of_years
from actionplans.domain.progress.headline import Headline, headline_of
from actionplans.domain.progress.looks import status_counts
from actionplans.models import Funding
from council.models import Decision, ProgramYear
from persian.jalali import today
from reports.domain.reading.reading import read_years, round_of
from reports.domain.wording.firms import tables_of
from reports.domain.wording.remedied import readiness_at

_frozen = []


@dataclass(frozen=True)
class Compared:
    """One year's figures on ``day``; None: not known, as every count of no records. Percents unrounded, money in rials.

    ``edition`` (its name) and ``url`` are those of the published edition that the figures come from; empty: live ones.
    """

    year: ProgramYear
    day: dt.date
    planned: Fraction | None = None
    reported: Fraction | None = None
    verified: Fraction | None = None
    plans: int | None = None
    statuses: dict[DisplayStatus, int] = field(default_factory=dict)
    decisions: int | None = None
    courses: int | None = None
    trained: int | None = None
    firms: int | None = None
    staff: int | None = None
    approved: int | None = None
    paid: int | None = None
    paid_cash: int | None = None
    paid_in_kind: int | None = None
    gaps: int | None = None
    gaps_closed: int | None = None
    readiness: Decimal | None = None
    series: tuple[Point, ...] = ()
    is_sample: bool = False
    edition: str = ""
    url: str = ""
    totals: Any = None  # has ``expected`` and ``is_final``; None for an annual report before schema 6
    asked: int | None = None  # firms that the survey went to
    headline: Headline | None = None  # None for an annual report before schema 7
    has_schedule: bool = True


def register_frozen(reader):
    """``reader(years)`` gives {key of the year: fields of ``Compared``} for years with a published edition.

    It may take one query. Called in ``AppConfig.ready()`` by the room that keeps editions.
    """
    _frozen.append(reader)


def read_comparison(user):
    """The figures of all years, oldest first. Six queries, and one for each who keeps editions."""
    years = read_years(user, counted=True, indicators=False)
    if not years:
        return []
    decisions, money = count_decisions(user), read_money(user)
    live = [
        compared(progress, decisions.get(progress.year.pk, 0), money.get(progress.year.pk))
        for progress in progress_of_years(years, user=user)
    ]
    frozen = {}
    for reader in _frozen:
        frozen |= reader(years)
    return [replace(row, **{"headline": None} | frozen[row.year.pk]) if row.year.pk in frozen else row for row in live]


def count_decisions(user):
    """Adopted decisions by year. One query."""
    adopted = Decision.objects.visible_to(user).adopted().without_corrections().order_by()
    return dict(adopted.values_list("agenda_item__meeting__year").annotate(Count("pk")))


def read_money(user):
    """The sums of what decisions approved and what was paid up to today, by year. One query."""
    lines = funding_lines(Funding.objects.select_related("plan"), user=user, day=today())
    by_year = {}
    for line in lines:
        by_year.setdefault(line.funding.plan.year_id, []).append(line)
    return {year: Sums.of(rows) for year, rows in by_year.items()}


def compared(progress, decisions, money):
    year, figures = progress.year, progress.figures
    tables = tables_of(year)
    total = tables.total if tables else None
    standing = readiness_at(year)
    has_figures = figures.has_roll_up and bool(figures.plans)
    return Compared(
        year=year,
        day=progress.day,
        planned=figures.planned if has_figures else None,
        reported=figures.reported if figures.has_report else None,
        verified=figures.verified if figures.has_verification else None,
        plans=len(figures.plans) or year.reported_plan_count,
        statuses=dict(status_counts(plan.display_status for plan in figures.plans)),
        totals=figures,
        has_schedule=figures.has_schedule,
        headline=headline_of(figures) if has_figures else None,
        decisions=decisions or None,
        courses=year.courses or None,
        trained=year.trained if year.courses else None,
        firms=total.firms if total else None,
        asked=round_of(year).asked if total else None,
        staff=total.staff if total else None,
        approved=money.approved if money else None,
        paid=money.paid if money else None,
        paid_cash=money.paid_cash if money else None,
        paid_in_kind=money.paid_in_kind if money else None,
        gaps=year.gaps if year.gaps or year.gaps_closed else None,
        gaps_closed=year.gaps_closed if year.gaps or year.gaps_closed else None,
        readiness=standing.share if standing else None,
        series=progress.series if has_figures else (),
        is_sample=is_sample(progress, tables, standing),
    )


def is_sample(progress, tables, standing):
    year = progress.year
    return (
        year.is_sample
        or any(row.plan.is_sample for row in progress.plans)
        or bool(year.sample_courses or year.sample_gaps)
        or (tables is not None and tables.has_sample)
        or (standing is not None and standing.is_sample)
    )
