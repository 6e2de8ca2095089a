"""Writing the closing report's judgements."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest

from council.admin.base import CouncilAdmin
from editions.models import ClosingReport, YearEdition
from editions.models.closing import CRITERIA
from filing.services import record_change


@admin.register(ClosingReport)
class ClosingReportAdmin(CouncilAdmin):
    is_single = True
    never = ["delete"]
    fields = [*((name, f"{name}_en") for name in CRITERIA), "is_published"]
    change_form_template = "admin/editions/closing_report.html"

    def has_add_permission(self, request: HttpRequest) -> bool:
        return super().has_add_permission(request) and not ClosingReport.objects.exists()

    def render_change_form(self, request: HttpRequest, context: dict[str, Any], *args: Any, **kwargs: Any) -> Any:
        reports = YearEdition.objects.filter(state=YearEdition.State.PUBLISHED).select_related("year")
        context |= {"annual_reports": reports.defer("document").order_by("year__year")}
        return super().render_change_form(request, context | {"show_save_and_add_another": False}, *args, **kwargs)

    def save_model(self, request: HttpRequest, obj: ClosingReport, form: Any, change: bool) -> None:
        super().save_model(request, obj, form, change)
        states = {True: "public", False: "private"}
        old = states[form.initial["is_published"]] if change else ""
        record_change(obj, by=request.user, old=old, new=states[obj.is_published])
