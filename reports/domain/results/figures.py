"""Each year's results, from public sums only. The page, its open data table and the annual reports all read these."""

import datetime as dt
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from typing import Any

from accounts.domain.current_user import AnyUser
from council.models import ProgramYear
from members.domain.surveys.aggregates import Sums, shown_growth
from members.domain.surveys.snapshots import snapshot_of
from members.domain.surveys.verdict import Tally, verdict_of
from members.domain.surveys.withdrawn import JOBS, SALES, public_total, withdrawn_of
from members.models import Firm
from persian.jalali import today
from reach.domain.counts import days_reached
from reports.domain.prices import Prices, index_of
from reports.domain.reading.people_counts import add_course_counts
from reports.domain.reading.reading import read_years, round_of
from reports.domain.results.memberships import Memberships
from reports.models import PriceIndex

AMOUNTS = ("local_sales", "exports")


@dataclass(frozen=True)
class Survey:
    """What is public of one annual survey. ``jobs_added`` and ``growth`` (percent) are of the same firms.

    ``withdrawn``: topics of ``members.domain.surveys.withdrawn``, whose measures are None in ``total``.
    """

    total: Sums
    asked: int | None
    is_open: bool
    jobs_added: int | None
    growth: dict[str, Decimal]
    withdrawn: tuple[str, ...] = ()

    def amount(self, name: str) -> int | None:
        """A sum of money stays at zero until five firms have reported one, so zero is unknown."""
        return getattr(self.total, name) or None


@dataclass(frozen=True)
class YearResults:
    """None is unknown, never zero."""

    year: int
    is_running: bool
    index: PriceIndex | None = None
    survey: Survey | None = None
    verdict: list[Tally] = field(default_factory=list)
    trained: int | None = None
    reached: int | None = None
    members: int | None = None
    reached_is_minimum: bool = False  # a learner whose firm is unknown may be from one of the other members
    is_sample: bool = False


@dataclass(frozen=True)
class Results:
    years: list[YearResults]
    prices: Prices

    @property
    def surveyed(self) -> list[tuple[int, Survey]]:
        return [(row.year, row.survey) for row in self.years if row.survey]

    def real_growth(self, year: int, survey: Survey, name: str) -> Fraction | None:
        return self.prices.in_real_terms(survey.growth.get(name), year - 1, year)


def read_results(user: AnyUser) -> Results:
    """The years that have begun, oldest first. Constant prices are those of the last surveyed year with an index."""
    years = [year for year in add_course_counts(read_years(user)) if year.start <= today()]
    rows = results_of_years(years, years)
    return Results(rows, Prices.of(year for year, row in zip(years, rows, strict=True) if row.survey))


def results_of_years(chosen: list[Any], years: list[Any]) -> list[YearResults]:
    """Today's results of ``chosen``, which are among ``years`` and oldest first. They share their queries."""
    contacts = days_reached(chosen[0].start, chosen[-1].end) if chosen else []
    memberships = Memberships()
    return [results_of(year, years, today(), contacts, memberships) for year in chosen]


def results_of(
    year: Any,
    years: list[Any],
    upto: dt.date,
    contacts: list[tuple[int, dt.date]] | None = None,
    memberships: Memberships | None = None,
) -> YearResults:
    """``year`` is one of ``years``, which were read with their counts. Five queries at most.

    Several years can share ``contacts``, the result of ``days_reached``, and ``memberships``.
    """
    survey = survey_of(year, years)
    return_round = round_of(year)
    verdict = verdict_of(return_round) if return_round else []
    has_sample_answers = bool(survey and survey.total.samples) or bool(verdict and return_round.is_sample)
    last = min(year.end, upto)
    contacts = days_reached(year.start, last) if contacts is None else contacts
    contacted = frozenset(firm for firm, day in contacts if year.start <= day <= last)
    members = (memberships or Memberships()).between(year.start, last, contacted) if contacted else {}
    reached = contacted & members.keys()
    return YearResults(
        year=year.year,
        is_running=upto <= year.end
        or (year.state in (ProgramYear.State.APPROVED, ProgramYear.State.RUNNING) and not year.was_closed),
        index=index_of(year),
        survey=survey,
        verdict=verdict,
        trained=year.trained if year.courses else None,
        reached=len(reached) or None,
        members=len(members) if reached else None,
        reached_is_minimum=bool(year.unknown_firms) and 0 < len(reached) < len(members),
        is_sample=has_sample_answers or bool(year.sample_courses) or any(members.values()),
    )


def survey_of(year: ProgramYear, years: list[ProgramYear]) -> Survey | None:
    """None until its totals are public. One query while it is open."""
    return_round = round_of(year)
    total = _total_of(year)
    if total is None:
        return None
    earlier = next((row for row in years if row.year == year.year - 1), None)
    before = _total_of(earlier) if earlier else None
    without_change = withdrawn_of(return_round, round_of(earlier) if earlier else None)
    growth = {} if SALES in without_change else return_round.sales_growth or {}
    same_firms = shown_growth(snapshot_of(return_round).growth, total, before) if before else {}
    asked = Firm.objects.asked_for(year).count() if return_round.is_open else return_round.asked
    return Survey(
        total=total,
        asked=asked and max(asked, total.firms),
        is_open=return_round.is_open,
        jobs_added=None if JOBS in without_change else same_firms.get("staff"),
        growth={name: Decimal(value) for name, value in growth.items()},
        withdrawn=withdrawn_of(return_round),
    )


def _total_of(year: ProgramYear) -> Sums | None:
    return_round = round_of(year)
    return public_total(return_round) if return_round else None
