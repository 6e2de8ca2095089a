"""Activities as a list: the queues of the first page lead here. They are edited on their plan's page."""

from django.contrib import admin
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from actionplans.admin.filters import WaitsFilter
from actionplans.models import Activity, Indicator
from core.admin.admin import column
from core.admin.years import program_year_filter
from council.admin.base import ReadableHistoryAdmin
from filing.admin import ReadOnlyAdmin
from persian.direction import reference
from persian.jalali import format_day, today
from persian.numbers import number, two_places


class PlanRowAdmin(ReadOnlyAdmin, ReadableHistoryAdmin):
    """Read here, with its history; changed on the plan's page."""

    view_on_site = False


@admin.register(Activity)
class ActivityAdmin(PlanRowAdmin):
    list_display = ["shown_key", "title", "of_plan", "shown_weight", "shown_start", "shown_finish", "shown_reported"]
    list_name = "title"
    list_details = ["of_plan"]
    list_phone = ["shown_reported"]
    list_numbers = ["shown_weight", "shown_reported"]
    list_display_links = ["shown_key", "title"]
    list_filter = [program_year_filter("plan__year"), WaitsFilter]
    list_select_related = ["plan__year"]
    search_fields = ["title", "title_en", "responsible"]
    ordering = ["finish", "plan__number", "number"]
    fields = [
        "of_plan", "number", "title", "title_en", "weight", "profile", "shown_start", "shown_finish",
        "done_when", "done_when_en", "responsible", "its_entries",
    ]  # fmt: skip
    readonly_fields = ["of_plan", "shown_start", "shown_finish", "its_entries"]

    def get_visible_rows(self, request):
        return super().get_queryset(request)

    def get_queryset(self, request):
        return self.get_visible_rows(request).with_reported(as_of=today())

    @admin.display(description=_("number"), ordering="number")
    def shown_key(self, activity):
        return reference(f"{activity.plan.number}/{activity.number}")

    @admin.display(description=_("action plan"), ordering="plan__number")
    def of_plan(self, activity):
        url = reverse("admin:actionplans_actionplan_change", args=[activity.plan_id])
        return format_html('<a href="{}">{}</a>', url, activity.plan)

    @admin.display(description=_("progress reports"))
    def its_entries(self, activity):
        url = reverse("admin:actionplans_activity_progress", args=[activity.pk])
        return format_html('<a href="{}">{}</a>', url, _("Earlier reports for this activity"))

    shown_weight = column(_("weight"), "weight", two_places)
    shown_start = column(_("start"), "start", format_day)
    shown_finish = column(_("finish"), "finish", format_day)
    shown_reported = column(_("reported (percent)"), "reported", number)


@admin.register(Indicator)
class IndicatorAdmin(PlanRowAdmin):
    list_display = ["title", "plan", "level", "unit", "shown_target"]
    list_details = ["plan"]
    list_phone = ["shown_target"]
    list_numbers = ["shown_target"]
    list_filter = [program_year_filter("plan__year"), "level"]
    list_select_related = ["plan__year"]
    search_fields = ["title", "title_en"]

    shown_target = column(_("target"), "shown_target", order="target")
