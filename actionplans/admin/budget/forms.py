"""The payment form with a choice of budget line."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.admin.budget.rows import PlanBudget
from actionplans.admin.desks.money_forms import PaymentForm
from actionplans.domain.budget.budget_lines import BudgetLine, line_name
from actionplans.models import Funding
from persian.digits import localised
from persian.numbers import rial


class LinePaymentForm(PaymentForm):
    """Offers the lines with something left to pay.

    A submitted line stays a choice even if it was paid or stopped meanwhile, so that the refusal gives that reason.
    """

    line = forms.TypedChoiceField(label=gettext_lazy("Budget line"), coerce=int)

    def __init__(self, *, plans: list[PlanBudget], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["amount"].label = _("Amount (rials, not millions)")
        self.lines: dict[int, Funding] = {}
        choices: list[tuple[str, Any]] = [("", _("Choose"))]
        for row in plans:
            if offered := [line for line in row.lines if line.outstanding or str(line.funding.pk) == self["line"].data]:
                self.lines |= {line.funding.pk: line.funding for line in offered}
                choices.append((str(row.plan), [(line.funding.pk, line_label(row, line)) for line in offered]))
        field: Any = self.fields["line"]
        field.choices = choices


def line_label(row: PlanBudget, line: BudgetLine) -> str:
    plan = _("Plan %(number)s") % {"number": localised(row.plan.number)}
    left = _("%(amount)s left") % {"amount": rial(line.outstanding)}
    return " · ".join([plan, line_name(line.funding), line.funding.get_kind_display(), left])
