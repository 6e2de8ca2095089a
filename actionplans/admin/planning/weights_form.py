"""The weights of a year's draft plans, saved together."""

from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from actionplans.domain.defaults import plan_weights, share_weights, typed_weight
from actionplans.domain.shares import FULL, fitted, sum_of
from actionplans.forms import FigureInput
from actionplans.models import ActionPlan
from actionplans.services.drafts import hold_open_year
from council.models import ProgramYear
from filing.versions import RowChanged, VersionedModelForm
from persian.digits import localised
from persian.figure_fields import PercentField


class WeightForm(VersionedModelForm):
    weight = PercentField(widget=FigureInput, required=False)

    class Meta:
        model = ActionPlan
        fields = ["weight"]

    def __init__(self, data: Any, plan: ActionPlan) -> None:
        super().__init__(data, instance=plan, prefix=f"p{plan.pk}")
        self.fields["weight"].label = _("Weight of plan %(number)s") % {"number": localised(plan.number)}
        self.initial["weight"] = typed_weight(plan)
        self.fields["weight"].widget.attrs["placeholder"] = _("Auto")

    def clean_weight(self) -> Decimal:
        if not self.instance.is_draft:
            text = _("%(plan)s is %(state)s and is no longer a draft.")
            raise ValidationError(text % {"plan": self.instance, "state": self.instance.get_state_display()})
        weight: Decimal | None = self.cleaned_data["weight"]
        self.instance.is_weight_blank = weight is None
        return self.instance.weight if weight is None else weight


class YearWeights:
    """One form for each editable draft. A plan that was locked meanwhile keeps a changed form, to show the refusal."""

    def __init__(self, year: ProgramYear, data: Any = None, *, is_editable: bool = True) -> None:
        self.year = year
        rows = year.plans.select_related("lead").annotate(paper=F("approved_by__paper_minutes")).order_by("number")
        self.plans: list[ActionPlan] = list(rows)
        self.is_from_paper = any(plan.paper for plan in rows)
        drafts = {plan.pk for plan in self.plans if plan.is_draft}
        self.locked = drafts and drafts & set(year.plans.under_ballot().values_list("pk", flat=True))
        editable = drafts - self.locked if is_editable else set()
        self.forms: dict[int, WeightForm] = {}
        self.changed: list[WeightForm] = []
        for plan in self.plans:
            if data and f"p{plan.pk}-weight" in data:
                form = WeightForm(data, plan)
                form.full_clean()  # merges what somebody else saved meanwhile
                if form.has_changed():
                    self.forms[plan.pk] = form
                    self.changed.append(form)
            if plan.pk in editable and plan.pk not in self.forms:
                self.forms[plan.pk] = WeightForm(None, plan)

    @property
    def fixed(self) -> Decimal:
        return sum_of([plan.weight for plan in self.plans if plan.pk not in self.forms])

    @property
    def can_total_100(self) -> bool:
        """False if the other plans already fill the year. Proposing the drafts then makes room for them."""
        return self.fixed < FULL

    def adopted(self) -> dict[ActionPlan, Decimal]:
        """Each draft's weight if all are proposed and adopted. Empty while the boxes hold unsaved weights."""
        return plan_weights(self.year, self.forms.keys()) if self.forms and not self.changed else {}

    @property
    def total(self) -> Decimal | None:
        """The sum as typed; None if a weight is unreadable."""
        try:
            typed = [form.fields["weight"].to_python(form["weight"].value()) for form in self.forms.values()]
        except ValidationError:
            return None
        return self.fixed + sum_of(fitted(typed, [plan.weight for plan in self.plans if plan.pk not in self.forms]))

    @property
    def errors(self) -> list[tuple[str, str]]:
        """An anchor and a message for each refused weight."""
        return [
            (f"#{form['weight'].auto_id}", " ".join(str(text) for texts in form.errors.values() for text in texts))
            for form in self.changed
            if form.errors
        ]

    @transaction.atomic
    def save(self) -> None:
        """Raises RowChanged after a concurrent edit or decision, or ValidationError."""
        hold_open_year(self.year)
        for form in self.changed:
            if ActionPlan.objects.filter(pk=form.instance.pk).exclude(state=form.instance.state).exists():
                raise RowChanged(str(form.instance))
            form.save()
        share_weights(self.year)
