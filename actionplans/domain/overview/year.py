"""The overview of a year's plans and budget, for pages, emails and the printed invitation."""

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any, ClassVar

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from actionplans.domain.last_year import LastYear
from actionplans.domain.overview.budget import Budget, describe_amounts, describe_money, describe_share
from actionplans.domain.overview.plans import ProposedPlan, list_numbers, make_topic
from council.registries import subjects
from persian.digits import localised
from persian.jalali import year_name
from persian.numbers import rial, rial_in_words


@dataclass
class YearOverview:
    """``sent``: the plans as they were in the invitation, or None if they are not compared with one.

    ``own`` always holds the primary keys of the reader's institutions.
    """

    template: ClassVar[str] = "actionplans/overview/card.html"

    budget: Budget
    plans: list[ProposedPlan]
    last_year: LastYear | None
    sent: list[ProposedPlan] | None = None

    @property
    def keys(self) -> set[str]:
        return {item["key"] for plan in self.plans for item in plan.linked}

    @property
    def topics(self) -> list[subjects.Topic]:
        return [make_topic(plan.pk, plan.number, plan.titles) for plan in self.plans]

    @property
    def heading(self) -> str:
        return f"{self.budget.title}: {self.budget.total_text}"

    @property
    def changed_text(self) -> str:
        """What differs from the invitation, in one line. The plans' details say how."""
        if self.sent is None:
            return ""
        if not self.sent:
            return _("Added after the invitation was sent.")
        present = {plan.pk for plan in self.plans}
        parts = []
        if changed := [plan for plan in self.plans if plan.sent and plan.is_changed]:
            parts.append(list_numbers(changed))
        if added := [plan for plan in self.plans if plan.is_added]:
            parts.append(_("%(plans)s added") % {"plans": list_numbers(added)})
        parts += [_("“%(plan)s” removed") % {"plan": plan.title} for plan in self.sent if plan.pk not in present]
        before = sum(plan.budget for plan in self.sent)
        if before and before != self.budget.total:
            parts.append(_("the total was %(amount)s") % {"amount": rial_in_words(before)})
        return _("Changed since the invitation: %(what)s.") % {"what": _("; ").join(parts)} if parts else ""

    def own_text(self, own: Collection[int]) -> str:
        """What the proposal asks of the reader's institution. Empty for a reader who represents none."""
        if not own:
            return ""
        led = [plan for plan in self.plans if plan.lead_id in own]
        lines = [line for line in self.budget.lines if line.funder_id in own]
        is_spared = bool(self.budget.lines) and self.budget.other_funders.isdisjoint(own)
        if led and lines:
            text = _("Your institution leads %(plans)s, and is asked for %(amount)s.")
        elif lines:
            text = _("Your institution is asked for %(amount)s.")
        elif led and is_spared:
            text = _("Your institution leads %(plans)s, and is asked for no money here.")
        elif led:
            text = _("Your institution leads %(plans)s.")
        elif is_spared:
            text = _("Your institution is asked for no money here.")
        else:
            text = _("Your institution leads none of these plans.")
        return text % {"plans": list_numbers(led), "amount": describe_share(lines)}

    def warning_text(self, plan: ProposedPlan) -> str:
        if plan.warning is None:
            return ""
        return _("In %(year)s: %(status)s") % {"year": year_name(self.budget.year - 1), "status": plan.warning.label}

    def past_money(self, plan: ProposedPlan) -> str:
        return describe_money(self.last_year, plan.past) if self.last_year and plan.past else ""

    def summary(self, own: Collection[int]) -> list[str]:
        return [capfirst(line) for line in (*self.budget.notes, self.own_text(own)) if line]

    def as_lines(self, own: Collection[int]) -> list[str]:
        lines = [self.heading, *self.summary(own), ""]
        for plan in self.plans:
            facts = [
                plan.lead_name,
                describe_share(plan.lines) if plan.lines else "",
                _("weight %(weight)s") % {"weight": plan.weight_text} if plan.weight_text else "",
                self.warning_text(plan),
            ]
            lines.append(f"{localised(plan.number)}. {plan.short_title}")
            lines.append(f"   {_('; ').join(filter(None, facts))}")
        if self.budget.lines:
            lines += ["", _("Budget by institution")]
            for funder in self.budget.funders(own):
                lines.append(f"- {funder.name}: {describe_amounts(funder.cash, funder.in_kind, rial)}")
        return lines

    def as_tables(self, own: Collection[int]) -> dict[str, Any]:
        budget = self.budget
        amounts = _("Budget (%(unit)s)") % {"unit": budget.unit_name}
        plans = [[_("Action plan"), _("Lead"), _("Weight"), amounts, year_name(budget.year - 1)]]
        for plan in self.plans:
            title = f"{localised(plan.number)}. {plan.short_title}"
            amount = budget.in_unit(plan.budget) if budget.lines else ""
            warning = str(plan.warning.label) if plan.warning else ""
            plans.append([title, plan.lead_name, plan.weight_text, amount, warning])
        tables = [without_empty_columns(plans)]
        if budget.lines:
            unit = {"unit": budget.unit_name}
            funders = [[_("Institution"), _("In cash (%(unit)s)") % unit, _("In kind (%(unit)s)") % unit]]
            funders += [
                [one.name, budget.in_unit(one.cash), budget.in_unit(one.in_kind)] for one in budget.funders(own)
            ]
            tables.append(funders)
        return {"heading": self.heading, "summary": self.summary(own), "tables": tables}


def without_empty_columns(table: list[list[str]]) -> list[list[str]]:
    """The first row holds the headings."""
    columns = [column for column in zip(*table, strict=True) if any(column[1:])]
    return [list(row) for row in zip(*columns, strict=True)]
