"""Dashboard summary of each running year's progress."""

from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from accounts.models import User
from actionplans.domain.budget.money import Sums, year_money
from actionplans.domain.budget.support_words import in_kind_note
from actionplans.domain.plan_titles import listed_title
from actionplans.domain.progress.figures import PlanProgress, YearProgress, default_day, progress_of_years
from actionplans.domain.progress.headline import Headline, headline_of
from actionplans.domain.working_years import running_years
from council.models import ProgramYear
from persian.numbers import part_in_words, rial_in_words


@dataclass(frozen=True)
class PlanLine:
    """``figures`` is None for a plan that the council has not approved."""

    plan: Any
    figures: Any
    headline: Headline | None = None

    @property
    def title(self) -> str:
        return listed_title(self.plan)


@dataclass(frozen=True)
class YearSummary:
    year: ProgramYear
    figures: Any
    headline: Headline
    plans: list[PlanLine]

    @property
    def has_sheets(self) -> bool:
        """Whether there are lead institutions to collect progress from."""
        return self.year.state == ProgramYear.State.RUNNING and any(line.plan.lead_id for line in self.plans)


@dataclass(frozen=True)
class Budget:
    """``approved`` is in words, and ``paid`` a number in the same unit; ``share`` is the percentage paid."""

    paid: str
    approved: str
    share: Decimal
    institutions: int
    has_payments: bool
    is_all_in_kind: bool
    in_kind: str  # a note on that part of ``paid``


def year_summaries(user: User) -> list[YearSummary]:
    """The running years, newest first; between years, the last one that the council approved."""
    if not user.has_perm("actionplans.view_actionplan"):
        return []
    years = running_years() or list(ProgramYear.objects.exclude(state=ProgramYear.State.PLANNING).order_by("-year")[:1])
    found = progress_of_years(years, user=user) if years else []
    return [_summary(progress) for progress in found if any(row.figures for row in progress.plans)]


def budget_of(year: ProgramYear, user: User) -> Budget | None:
    """None while no funding is approved."""
    lines = [line for line in year_money(year, user=user, day=default_day(year)) if line.approved]
    if not lines:
        return None
    sums = Sums.of(lines)
    return Budget(
        paid=part_in_words(sums.paid, sums.approved),
        approved=rial_in_words(sums.approved),
        share=Decimal(100 * sums.paid) / sums.approved,
        institutions=len({line.funding.institution_id for line in lines}),
        has_payments=bool(sums.paid),
        is_all_in_kind=sums.is_all_in_kind,
        in_kind=in_kind_note(sums) if sums.paid_cash else "",
    )


def _summary(progress: YearProgress) -> YearSummary:
    headline = headline_of(progress.figures)
    return YearSummary(progress.year, progress.figures, headline, [_line(row, headline) for row in progress.plans])


def _line(row: PlanProgress, above: Headline) -> PlanLine:
    return PlanLine(row.plan, row.figures, headline_of(row.figures).under(above) if row.figures else None)
