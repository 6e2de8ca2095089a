"""Plans in admin: one page per plan with its activities and indicators, and the page of a year."""

from django.contrib import admin
from django.db.models import OuterRef, Subquery, Sum
from django.urls import path
from django.utils.translation import gettext_lazy as _

from actionplans.admin import closing, pages
from actionplans.admin.base import BallotLockMixin, FigureAdminMixin
from actionplans.admin.filters import program_year_filter
from actionplans.admin.rows import ActivityInline, IndicatorInline, sum_of_weights
from actionplans.amending import views as amending
from actionplans.correcting import WORDS
from actionplans.forms import PlanForm
from actionplans.importing import views as importing
from actionplans.models import ActionPlan, Activity
from actionplans.models.plan_state import state_on
from actionplans.planning import views as planning
from actionplans.standing import closed_words
from core.admin.admin import DeclaredList, column
from council.admin.base import ReadableHistoryAdmin
from council.models import ProgramYear
from filing.versions import VersionedAdmin
from persian.digits import localised
from persian.jalali import today
from persian.numbers import two_places


class CurrentStateFilter(admin.ChoicesFieldListFilter):
    """Filters by the state that the list shows: today's."""

    def queryset(self, request, queryset):
        if not self.lookup_val:
            return queryset
        return queryset.alias(current=state_on(today())).filter(current__in=self.lookup_val)


class PlanList(DeclaredList):
    """The page of the list with the words for its closed plans."""

    def get_results(self, request):
        super().get_results(request)
        words = closed_words(self.result_list)
        for plan in self.result_list:
            plan.shown_state = words.get(plan.pk) or plan.get_state_display()


@admin.register(ActionPlan)
class ActionPlanAdmin(BallotLockMixin, VersionedAdmin, FigureAdminMixin, ReadableHistoryAdmin):
    form = PlanForm
    list_display = ["shown_number", "title", "shown_year", "shown_state", "shown_weight", "year_sum", "lead"]
    list_display_links = ["shown_number", "title"]
    list_filter = [program_year_filter("year"), ("state", CurrentStateFilter), "pillar"]
    list_select_related = ["year", "lead"]
    search_fields = ["title", "title_en"]
    inlines = [ActivityInline, IndicatorInline]
    actions = ["propose_selected"]
    view_on_site = False
    fieldsets = [
        (
            None,
            {
                "fields": [
                    ("year", "number", "weight"),
                    "title",
                    "title_en",
                    ("short_title", "short_title_en"),
                    "objective",
                    "objective_en",
                ]
            },
        ),
        (
            _("Responsibility and origin"),
            {"fields": ["pillar", "lead", "sections", "partners", "contact", "from_source"]},
        ),
        (_("Council"), {"fields": [("state_today", "approved_by"), ("stopped_by", "stopped_on")]}),
    ]
    decided_fields = ["state_today", "approved_by", "stopped_by", "stopped_on"]
    own_pages = [
        path("<int:pk>/amend/", amending.plan_amend, name="actionplans_amend"),
        path("<int:pk>/stop/", amending.plan_stop, name="actionplans_stop"),
        path("<int:pk>/withdraw/", amending.plan_withdraw, name="actionplans_withdraw"),
        path("planning/", planning.planning, name="actionplans_planning"),
        path("planning/<int:year>/", planning.year_sheet, name="actionplans_sheet"),
        path("planning/<int:year>/begin/", planning.year_begin, name="actionplans_begin"),
        path("import/<int:year>/", importing.plans_import, name="actionplans_import"),
        path("blank/", importing.plans_blank, name="actionplans_blank"),
        path("propose/<int:year>/", planning.plans_propose, name="actionplans_propose"),
        path("weights/<int:year>/", pages.weights_propose, name="actionplans_weights"),
        path("year/<int:year>/", pages.year_board, name="actionplans_year"),
        path("year/<int:year>/close/", closing.year_close, name="actionplans_year_close"),
        path("year/<int:year>/take-back/", pages.year_take_back, name="actionplans_year_take_back"),
        path("year/<int:year>/<slug:act>/", pages.year_act, name="actionplans_year_act"),
    ]

    def get_queryset(self, request):
        same_year = ActionPlan.objects.filter(year=OuterRef("year")).order_by().values("year")
        total = same_year.annotate(total=Sum("weight")).values("total")
        return super().get_queryset(request).annotate(weight_of_year=Subquery(total))

    def get_readonly_fields(self, request, obj=None):
        if obj is None:
            return self.decided_fields
        if obj.is_draft:
            return [*self.decided_fields, "year"]
        return [*self.decided_fields, *WORDS, "year", "number", "weight"]

    def get_fieldsets(self, request, obj=None):
        fieldsets = super().get_fieldsets(request, obj)
        return fieldsets if obj else fieldsets[:2]

    def has_delete_permission(self, request, obj=None):
        return (obj is None or (obj.is_draft and not obj.is_under_ballot)) and super().has_delete_permission(
            request, obj
        )

    def render_change_form(self, request, context, *args, **kwargs):
        for inline in context["inline_admin_formsets"]:
            if inline.formset.model is Activity:
                inline.weight_sum = sum_of_weights(inline.formset)
        if plan := kwargs.get("obj"):
            context["proposal"] = amending.last_proposal(plan)
        return super().render_change_form(request, context, *args, **kwargs)

    def changelist_view(self, request, extra_context=None):
        years = ProgramYear.objects.order_by("-year")
        return super().changelist_view(request, {"plan_years": years} | (extra_context or {}))

    @admin.action(description=_("Propose to the council"), permissions=["propose"])
    def propose_selected(self, request, queryset):
        return pages.propose_these(request, queryset)

    def has_propose_permission(self, request):
        return request.user.has_perm("actionplans.propose_plan")

    @admin.display(description=_("status"))
    def state_today(self, plan):
        return plan.get_state_display()

    shown_number = column(_("number"), "number", localised)
    shown_year = column(_("year"), "year__year", localised)

    def get_changelist(self, request, **kwargs):
        return PlanList

    shown_state = column(_("status"), "shown_state", order="state")
    shown_weight = column(_("weight"), "weight", two_places)
    year_sum = column(_("total for the year"), "weight_of_year", two_places, order=None)
