"""The list of plans: its filters, and the progress and status of its rows."""

from collections.abc import Iterable, Iterator
from typing import Any

from django.contrib import admin
from django.contrib.admin.views.main import SEARCH_VAR
from django.db.models import Exists, OuterRef
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from accounts.current_user import signed_in_user
from accounts.models import User
from actionplans.arithmetic import PlanFigures
from actionplans.detail.selectors import STATUSES, Badge, progress_bar
from actionplans.detail.views import copy_target, state_badge
from actionplans.figures import progress_of_years
from actionplans.models import ActionPlan
from actionplans.models.plan_state import state_on
from actionplans.shares import sum_of
from core.admin.admin import DeclaredList
from council.models import ProgramYear
from persian.digits import localised
from persian.jalali import asked_year, today

ALL_YEARS = "all"


def figures_by_plan(years: Iterable[ProgramYear], user: User) -> dict[int, PlanFigures | None]:
    found = progress_of_years(list(years), user=user)
    return {row.plan.pk: row.figures for year in found for row in year.plans}


class YearFilter(admin.SimpleListFilter):
    """The list opens on the current year, or on the latest one with plans. A search covers all years."""

    title = _("year")
    parameter_name = "year"

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, Any]]:
        has_plans = Exists(ActionPlan.objects.filter(year=OuterRef("pk")))
        years = list(ProgramYear.objects.annotate(has_plans=has_plans).order_by("-year"))
        planned = [year for year in years if year.has_plans]
        usual = next((year for year in planned if year.start <= today()), planned[-1] if planned else None)
        self.asked = asked_year(self.used_parameters.get("year", ""))
        if "year" not in self.used_parameters and usual and not request.GET.get(SEARCH_VAR):
            self.asked = usual.year
        self.year = next((year for year in years if year.year == self.asked), None)
        return [(ALL_YEARS, _("All")), *((str(year.year), localised(year.year)) for year in years)]

    def value(self) -> str:
        return str(self.asked or ALL_YEARS)

    def choices(self, changelist: Any) -> Iterator[Any]:
        """Django's own “All” drops the parameter, which here means the current year."""
        _all, *choices = super().choices(changelist)
        yield from choices

    def queryset(self, request: HttpRequest, queryset: Any) -> Any:
        return queryset.filter(year__year=self.asked) if self.asked else queryset


class StageFilter(admin.ChoicesFieldListFilter):
    """Filters by the state that the list shows: today's."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.title = _("stage")

    def queryset(self, request: HttpRequest, queryset: Any) -> Any:
        if not self.lookup_val:
            return queryset
        return queryset.alias(current=state_on(today())).filter(current__in=self.lookup_val)


class ProgressFilter(admin.SimpleListFilter):
    title = _("status")
    parameter_name = "status"

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, Any]]:
        return [(status.value, label) for status, (_tone, label) in STATUSES.items()]

    def queryset(self, request: HttpRequest, queryset: Any) -> Any:
        if self.value() not in STATUSES:
            return queryset
        figures = figures_by_plan(ProgramYear.objects.filter(pk__in=queryset.values("year")), signed_in_user(request))
        return queryset.filter(
            pk__in=[pk for pk, found in figures.items() if found and found.display_status == self.value()]
        )


class PlanList(DeclaredList):
    """Gives each row its ``bar``, ``badge`` and ``about``, and the page its ``year`` with the total of its weights."""

    def get_results(self, request: HttpRequest) -> None:
        super().get_results(request)
        self.year = next(spec.year for spec in self.filter_specs if isinstance(spec, YearFilter))
        plans = list(self.result_list)
        figures = figures_by_plan({plan.year for plan in plans}, signed_in_user(request)) if plans else {}
        for plan in plans:
            found = figures.get(plan.pk)
            plan.bar = progress_bar(found) if found else None
            plan.badge = badge_of(plan, found)
            about = [None if self.year else localised(plan.year.year), plan.lead, plan.coming_stop]
            plan.about = " · ".join(str(part) for part in about if part)
        if self.year:
            weights = list(self.year.plans.values_list("weight", flat=True))
            self.total_weight = sum_of(weights)
            self.copy_to = copy_target(self.year, signed_in_user(request)) if plans else None


def badge_of(plan: ActionPlan, figures: PlanFigures | None) -> Badge:
    if figures is None:
        return state_badge(plan)
    return Badge(*STATUSES[figures.display_status])
