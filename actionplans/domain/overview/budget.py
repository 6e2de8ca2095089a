"""What a proposal or a decision asks for in one year: its total and its funders, beside last year's."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from decimal import ROUND_HALF_UP, Decimal
from functools import cached_property
from typing import Any, NamedTuple

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.domain.budget.support_words import Write, support_words
from actionplans.domain.last_year import LastYear, Result
from actionplans.models import Funding
from council.models import Institution
from council.registries.subjects.display import translated
from persian.digits import localised
from persian.jalali import year_name
from persian.numbers import BILLION, DASH, MILLION, number, part_in_words, rial, rial_in_words
from persian.pairs import in_language

Stored = dict[str, Any]


def facts_by_key(item: Stored) -> dict[str, Stored]:
    return {fact["key"]: fact for fact in item["facts"]}


@dataclass(frozen=True)
class BudgetLine:
    """A budget line of a snapshot. ``plan_name`` has the plan's number and title in both languages."""

    item: Stored
    plan_id: int
    plan_name: dict[str, str]
    funder_id: int
    amount: int
    is_in_kind: bool

    @classmethod
    def of(cls, item: Stored) -> BudgetLine:
        facts = facts_by_key(item)
        return cls(
            item=item,
            plan_id=int(facts["plan"]["value"]),
            plan_name=facts["plan"]["wording"],
            funder_id=int(facts["institution"]["value"]),
            amount=facts["amount"]["value"],
            is_in_kind=facts["kind"]["value"] == Funding.Kind.IN_KIND,
        )

    @property
    def funder_name(self) -> str:
        return translated(facts_by_key(self.item)["institution"]["wording"])

    @property
    def purpose(self) -> str:
        return translated(self.item["title"])

    @property
    def amount_text(self) -> str:
        """In full, because the rows round it."""
        text = _("%(in_kind)s in kind") if self.is_in_kind else _("%(cash)s in cash")
        return text % dict.fromkeys(["cash", "in_kind"], rial(self.amount))


class Funder(NamedTuple):
    name: str
    cash: int
    in_kind: int
    before: Result
    is_own: bool

    @property
    def amount(self) -> int:
        return self.cash + self.in_kind


@dataclass
class Budget:
    """The fields are plain values; the properties are texts in the active language.

    ``approves_plans``: the plans are decided on too, not only their money. ``last_year`` is set only if the two years
    can be compared. ``approved_apart``: the rials that other decisions have approved for the same plans.
    ``other_funders``: the institutions that the same proposal asks for money outside these lines.
    """

    year: int
    plan_count: int
    approves_plans: bool
    lines: list[BudgetLine]
    institutions: dict[int, Institution]
    last_year: LastYear | None = None
    approved_apart: int = 0
    other_funders: set[int] = field(default_factory=set)

    @property
    def total(self) -> int:
        return sum(line.amount for line in self.lines)

    @property
    def compared(self) -> LastYear | None:
        has_both = self.lines and self.last_year and self.last_year.total.approved
        return self.last_year if has_both and not self.approved_apart else None

    @property
    def title(self) -> str:
        if self.approves_plans:
            text = ngettext(
                "%(count)s action plan for %(year)s", "%(count)s action plans for %(year)s", self.plan_count
            )
        else:
            text = ngettext(
                "Budget for %(count)s action plan of %(year)s",
                "Budget for %(count)s action plans of %(year)s",
                self.plan_count,
            )
        return text % {"count": localised(self.plan_count), "year": year_name(self.year)}

    @property
    def total_text(self) -> str:
        if self.lines:
            return str(rial_in_words(self.total))
        return _("No budget is proposed for these plans.") if self.other_funders else _("This proposal has no budget.")

    @property
    def notes(self) -> list[str]:
        """What follows the total: its part in kind, what was approved apart from it, and last year's money."""
        notes = []
        cash, in_kind = split(self.lines)
        if cash and in_kind:
            amounts = {"cash": part_in_words(cash, self.total), "in_kind": part_in_words(in_kind, self.total)}
            notes.append(_("%(cash)s in cash and %(in_kind)s in kind") % amounts)
        elif in_kind:
            notes.append(_("all in kind"))
        if self.approved_apart:
            text = _("Other decisions approved %(amount)s for the same plans.")
            notes.append(text % {"amount": rial_in_words(self.approved_apart)})
        if self.compared:
            notes.append(describe_money(self.compared, self.compared.total))
        return notes

    @cached_property
    def unit(self) -> int:
        """That of the total, or a smaller one in which the smallest amount keeps two significant digits."""
        smallest = min((line.amount for line in self.lines), default=0)
        largest_unit = min(self.total, smallest * 10)
        return next((unit for unit in (BILLION, MILLION) if unit <= largest_unit), 1)

    @property
    def unit_name(self) -> str:
        return {BILLION: _("billion rials"), MILLION: _("million rials"), 1: _("rials")}[self.unit]

    def in_unit(self, rials: int | None) -> str:
        if not rials:
            return DASH
        shown = (Decimal(rials) / self.unit).quantize(Decimal("0.01"), ROUND_HALF_UP)
        return str(number(shown) if shown else rial_in_words(rials))

    def funders(self, own: Collection[int]) -> list[Funder]:
        """The reader's own institutions first, then by amount."""
        by_funder: dict[int, list[BudgetLine]] = {}
        for line in self.lines:
            by_funder.setdefault(line.funder_id, []).append(line)
        before = self.compared.funders if self.compared else {}
        found = []
        for pk, lines in by_funder.items():
            name = short_name(self.institutions[pk]) if pk in self.institutions else lines[0].funder_name
            found.append(Funder(name, *split(lines), before.get(pk, Result()), is_own=pk in own))
        return sorted(found, key=lambda funder: (not funder.is_own, -funder.amount))


def short_name(institution: Institution) -> str:
    return str(in_language(institution.short_name or institution.name, institution.name_en))


def split(lines: Iterable[BudgetLine]) -> tuple[int, int]:
    """The rials in cash, and those in kind."""
    rows = list(lines)
    return sum(row.amount for row in rows if not row.is_in_kind), sum(row.amount for row in rows if row.is_in_kind)


def describe_share(lines: Iterable[BudgetLine]) -> str:
    return describe_amounts(*split(lines))


def describe_amounts(cash: int, in_kind: int, write: Write = rial_in_words) -> str:
    """“2 billion rials in cash and 300 million rials in kind”, without the one that is 0."""
    amounts = {"cash": write(cash), "in_kind": write(in_kind)}
    if cash and in_kind:
        return _("%(cash)s in cash and %(in_kind)s in kind") % amounts
    return (_("%(cash)s in cash") if cash else _("%(in_kind)s in kind")) % amounts


def describe_money(last_year: LastYear, result: Result) -> str:
    """“1405: 41.09 billion rials approved; 27.3 paid in cash so far.” No recorded payment is not a payment of 0."""
    approved = result.approved
    if approved is None:
        return ""
    if result.paid is None:
        text = _("%(year)s: %(approved)s approved; no payments recorded.")
    elif last_year.as_of:
        text = _("%(year)s: %(approved)s approved; %(support)s by the day of the vote.")
    elif last_year.is_closed:
        text = _("%(year)s: %(approved)s approved; %(support)s.")
    else:
        text = _("%(year)s: %(approved)s approved; %(support)s so far.")
    sums = result.sums
    support = support_words(sums.paid_cash, sums.paid_in_kind, lambda rials: part_in_words(rials, approved))
    return text % {"year": year_name(last_year.year), "approved": rial_in_words(approved), "support": support}
