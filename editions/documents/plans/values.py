"""What the action-plan document is made from. It prints all of it, so whatever is private is left out before."""

import datetime as dt
from dataclasses import dataclass, field
from decimal import Decimal
from enum import Enum, auto

from actionplans.domain.progress.facts import ActivityFacts
from actionplans.models import ActionPlan, Funding, Indicator
from council.models import Decision, ProgramYear
from market.models import Finding
from persian.jalali import format_day


class Edition(Enum):
    APPROVED = auto()
    DRAFT = auto()
    PROPOSAL = auto()  # a draft with only the plans of one proposal


class Effect(Enum):
    """What a decision did to a plan."""

    APPROVED = auto()
    AMENDED = auto()
    FUNDED = auto()
    STOPPED = auto()


@dataclass(frozen=True)
class ActivityRow:
    facts: ActivityFacts
    deliverable: tuple[str, str]  # Persian and English
    responsible: str
    is_undated: bool
    starts_on_approval: bool = False  # ``facts.start`` is then an estimate


@dataclass(frozen=True)
class BudgetRow:
    """A whole budget line. ``funding`` is its first part, which names the institution, the kind and the purpose."""

    funding: Funding
    rials: int
    is_pledge: bool


@dataclass
class PlanRow:
    plan: ActionPlan
    weight: Decimal
    activities: list[ActivityRow]
    targets: list[tuple[Indicator, Decimal]]
    budget: list[BudgetRow]
    decisions: list[tuple[Decision, Effect]] = field(default_factory=list)
    corrected_on: dt.date | None = None  # of a paper entry
    findings: list[Finding] = field(default_factory=list)


@dataclass(frozen=True)
class PlanDocument:
    edition: Edition
    year: ProgramYear
    day: dt.date
    made_on: dt.date
    plans: list[PlanRow]

    @property
    def is_draft(self) -> bool:
        return self.edition != Edition.APPROVED

    @property
    def is_all_sample(self) -> bool:
        return bool(self.plans) and all(row.plan.is_sample for row in self.plans)

    @property
    def file_name(self) -> str:
        """Without an extension."""
        if self.is_draft:
            return f"plans-{self.year.year}-draft-{format_day(self.made_on, 'iso')}"
        return f"plans-{format_day(self.day, 'iso')}"
