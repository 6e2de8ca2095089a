"""The planning page's forms: one versioned form per draft plan and activity."""

from collections.abc import Callable
from decimal import Decimal
from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import ProtectedError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from actionplans.desks.forms import PercentField
from actionplans.forms import FigureInput
from actionplans.models import ActionPlan, Activity
from actionplans.models.plan import TITLE_LENGTH
from actionplans.planning.dropping import drop_draft
from actionplans.services.drafts import hold_open_year, next_number
from actionplans.shares import sum_of
from council.models import ProgramYear
from filing.services import record_change
from filing.versions import RowChanged, VersionedModelForm
from persian.forms import JalaliDateField

MOST_NEW = 50  # plans, or activities of one plan, in one go
TITLE = forms.TextInput({"maxlength": TITLE_LENGTH})
WEIGHT: dict[str, Any] = {"label": gettext_lazy("weight"), "widget": FigureInput, "required": False}


class PlanLine(VersionedModelForm):
    use_required_attribute = False  # empty rows are allowed
    weight = PercentField(**WEIGHT)
    deletion_field = "remove"
    remove = forms.BooleanField(label=gettext_lazy("Remove the plan"), required=False)

    class Meta:
        model = ActionPlan
        fields = ["title", "weight"]
        widgets = {"title": TITLE}

    def clean_weight(self) -> Decimal:
        return self.cleaned_data["weight"] or Decimal(0)


class ActivityLine(VersionedModelForm):
    """Without days it takes the whole year."""

    use_required_attribute = False
    weight = PercentField(**WEIGHT)
    start = JalaliDateField(label=gettext_lazy("start"), required=False)
    finish = JalaliDateField(label=gettext_lazy("finish"), required=False)
    deletion_field = "remove"
    remove = forms.BooleanField(label=gettext_lazy("remove"), required=False)

    class Meta:
        model = Activity
        fields = ["title", "weight", "start", "finish"]
        widgets = {"title": TITLE}

    def clean_weight(self) -> Decimal:
        return self.cleaned_data["weight"] or Decimal(0)

    def clean_start(self) -> Any:
        return self.cleaned_data["start"] or self.instance.plan.year.start

    def clean_finish(self) -> Any:
        return self.cleaned_data["finish"] or self.instance.plan.year.end


def count_new(posted: Any, name_of: Callable[[int], str]) -> int:
    """The number of extra rows: one, or as many as were posted, since the page adds rows."""
    return next((place for place in range(1, MOST_NEW) if name_of(place) not in (posted or {})), MOST_NEW)


def new_plan(place: int) -> str:
    """The form prefix of a new plan."""
    return f"new{place or ''}"


class PlanLines:
    """One plan with its activities and empty lines for more. ``total``: of the activity weights as they were typed."""

    def __init__(self, plan: ActionPlan, posted: Any) -> None:
        self.plan, self.form = plan, PlanLine(posted, instance=plan, prefix=f"p{plan.pk}")
        rows = list(plan.activities.all()) if plan.pk else []
        for row in rows:
            row.plan = plan
        new = [Activity(plan=plan) for _place in range(count_new(posted, self.new_title))] if plan.pk else []
        self.activities = [ActivityLine(posted, instance=row, prefix=f"a{plan.pk}-{row.pk}") for row in rows]
        self.activities += [
            ActivityLine(posted, instance=row, prefix=f"a{plan.pk}-n{place}", empty_permitted=True)
            for place, row in enumerate(new)
        ]

    def new_title(self, place: int) -> str:
        return f"a{self.plan.pk}-n{place}-title"

    @property
    def forms(self) -> list[VersionedModelForm]:
        return [self.form, *self.activities]

    @property
    def total(self) -> Decimal | None:
        return typed_sum(self.activities)

    @property
    def boxes(self) -> str:
        """A CSS selector for the activities' weight inputs."""
        return f"input[name^=a{self.plan.pk}-][name$=-weight]"


class Sheet:
    """The forms for a year's unapproved plans. Other plans only count towards the total."""

    def __init__(self, year: ProgramYear, posted: Any = None) -> None:
        self.year, self.posted = year, posted
        plans = list(year.plans.order_by("number").prefetch_related("activities"))
        for plan in plans:
            plan.year = year
        voted_on = set(year.plans.under_ballot().values_list("pk", flat=True))
        # A plan that was locked after the page was opened keeps its form, which then shows the refusal.
        self.locked = [
            plan
            for plan in plans
            if plan.is_draft and plan.pk in voted_on and f"p{plan.pk}-title" not in (posted or {})
        ]
        self.decided = [plan for plan in plans if not plan.is_draft or plan in self.locked]
        self.plans = [PlanLines(plan, posted) for plan in plans if plan not in self.decided]
        places = count_new(posted, lambda place: f"{new_plan(place)}-title")
        self.new = [
            PlanLine(
                posted,
                initial={"weight": None},
                instance=ActionPlan(year=year),
                prefix=new_plan(place),
                empty_permitted=True,
            )
            for place in range(places)
        ]

    @cached_property
    def changed(self) -> list[VersionedModelForm]:
        """The forms that the user changed."""
        there = [form for lines in self.plans for form in ([lines.form] if is_removed(lines.form) else lines.forms)]
        return [form for form in (*there, *self.new) if form.has_changed()]

    @property
    def fixed(self) -> Decimal:
        return sum_of([plan.weight for plan in self.decided])

    @property
    def total(self) -> Decimal | None:
        typed = typed_sum([*(lines.form for lines in self.plans), *self.new])
        return None if typed is None else typed + self.fixed

    def is_valid(self) -> bool:
        refused = [form for form in self.changed if not (form.is_valid() or (is_removed(form) and not form.conflicts))]
        return not refused

    @property
    def errors(self) -> list[tuple[str, str]]:
        """(anchor, message) for each error."""
        return [
            (f"#{form[name if name in form.fields else 'title'].id_for_label}", " ".join(map(str, reasons)))
            for form in (self.changed if self.posted is not None else ())
            for name, reasons in form.errors.items()
        ]

    @transaction.atomic
    def save(self, by: User) -> None:
        """Save atomically. Raises RowChanged after a concurrent edit, or ValidationError."""
        year = hold_open_year(self.year)
        for form in self.changed:
            row = form.instance
            if isinstance(row, Activity):
                row.plan.require_unlocked()
            if is_removed(form) and isinstance(row, ActionPlan):
                drop_draft(plan=row, by=by)
            elif is_removed(form):
                remove(row)
            elif row.pk:
                refuse_decided(row)
                form.save()
            else:
                row.number = next_number(year) if isinstance(row, ActionPlan) else row.plan.next_number(Activity)
                form.save()
                if isinstance(row, ActionPlan):
                    record_change(row, by=by, old="", new=row.state)


def is_removed(form: Any) -> bool:
    return bool(form.instance.pk and "remove" in form.fields and form["remove"].data)


def remove(activity: Activity) -> None:
    try:
        activity.delete()
    except ProtectedError as error:
        raise ValidationError(
            _("“%(row)s” has related records and cannot be removed. Keep it in the file.") % {"row": activity}
        ) from error


def refuse_decided(row: Any) -> None:
    """A decision may have frozen the plan since the page was opened."""
    plan = ActionPlan.objects.get(pk=row.pk if isinstance(row, ActionPlan) else row.plan_id)
    if not plan.is_draft:
        raise RowChanged(str(plan))


def typed_sum(lines: list[Any]) -> Decimal | None:
    """The sum of the typed weights; None if one is invalid."""
    weights = []
    for line in lines:
        if is_removed(line):
            continue
        try:
            weights.append(line.fields["weight"].to_python(line["weight"].value()))
        except ValidationError:
            return None
    return sum_of(weights)
