"""The list of plans: its filters, and the progress and status of its rows."""

from collections.abc import Iterable
from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.admin.detail.selectors import STATUSES, Badge, progress_bar
from actionplans.admin.detail.views import copy_target, state_badge
from actionplans.domain.progress.arithmetic import PlanFigures
from actionplans.domain.progress.figures import progress_of_years
from actionplans.domain.progress.headline import headline_of
from actionplans.domain.shares import sum_of
from actionplans.models import ActionPlan
from actionplans.models.plan_state import state_on
from core.admin.admin import DeclaredList
from core.admin.tabs import ChoiceTabs, Condition
from council.models import ProgramYear
from persian.digits import localised
from persian.jalali import asked_year, today


def figures_by_plan(years: Iterable[ProgramYear], user: User) -> dict[int, PlanFigures | None]:
    found = progress_of_years(list(years), user=user)
    return {row.plan.pk: row.figures for year in found for row in year.plans}


class StageFilter(ChoiceTabs):
    """Filters by the state that the list shows: today's."""

    def condition(self, values: list[str]) -> Condition:
        return lambda rows: rows.alias(current=state_on(today())).filter(current__in=values)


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
        asked = self.year_spec.year if self.year_spec else asked_year(request.GET.get("year", ""))
        self.year = ProgramYear.objects.filter(year=asked).first() if asked else None
        plans = list(self.result_list)
        figures = figures_by_plan({plan.year for plan in plans}, signed_in_user(request)) if plans else {}
        for plan in plans:
            found = figures.get(plan.pk)
            plan.bar = progress_bar(found) if found else None
            plan.badges = get_badges(plan, found)
            about = [None if self.year else localised(plan.year.year), plan.lead, plan.coming_stop]
            plan.about = " · ".join(str(part) for part in about if part)
        if self.year:
            rows = list(self.year.plans.values("weight", "approved_by"))
            self.total_weight = sum_of(row["weight"] for row in rows)
            self.has_plans = bool(rows)
            self.has_approved_plans = any(row["approved_by"] for row in rows)
            self.copy_to = copy_target(self.year, signed_in_user(request)) if plans else None


def get_badges(plan: ActionPlan, figures: PlanFigures | None) -> list[Badge]:
    if figures is None:
        return [state_badge(plan)]
    return [Badge(look.admin_tone, look.label) for look in headline_of(figures).marks]
