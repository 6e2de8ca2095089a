"""Supervision visits in admin: recorded on the supervisor's desk, then only read."""

from functools import partial

from django.contrib import admin
from django.urls import path, reverse
from django.utils.html import format_html
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

from actionplans.admin import corrections
from actionplans.admin.desks.visits import visit_record
from actionplans.models import SupervisionVisit
from core.admin.actions import Action
from core.admin.admin import column
from core.admin.cells import badge
from core.admin.record_parts import Row, RowList, admin_url
from core.admin.years import program_year_filter
from filing.admin import ReadOnlyAdmin
from persian.digits import localised
from persian.jalali import format_day
from persian.numbers import number


@admin.register(SupervisionVisit)
class SupervisionVisitAdmin(ReadOnlyAdmin):
    list_display = ["shown_day", "shown_year", "shown_plans", "findings", "shown_count", "by"]
    list_details = ["by"]
    list_phone = ["shown_count"]
    list_filter = [program_year_filter("year")]
    list_select_related = ["year", "by", "withdrawal"]
    fields = ["visited_on", "year", "findings", "findings_en", "shown_file", "by", "at"]
    readonly_fields = ["shown_file"]
    own_pages = [
        path("<int:object_id>/withdraw/", corrections.withdraw_visit, name="actionplans_supervisionvisit_withdraw"),
        path("<int:object_id>/restore/", corrections.restore_visit, name="actionplans_supervisionvisit_restore"),
    ]

    def record_title(self, request, obj):
        return capfirst(str(obj))

    def record_badge(self, request, obj):
        return badge(_("Entered by mistake"), "stop") if hasattr(obj, "withdrawal") else ""

    def record_actions(self, request, obj):
        link = partial(Action, permission="actionplans.record_visit")
        if hasattr(obj, "withdrawal"):
            return [link("restore", _("Restore the visit"), url=admin_url(obj, "restore"))]
        return [
            link("withdraw", _("Withdraw: entered by mistake"), url=admin_url(obj, "withdraw"), is_destructive=True)
        ]

    def record_lists(self, request, obj):
        return [RowList(_("Plans visited"), [Row(plan, admin_url(plan)) for plan in obj.plans.all()])]

    def has_add_permission(self, request):
        return request.user.has_perm("actionplans.record_visit")

    def add_view(self, request, form_url="", extra_context=None):
        return visit_record(request)

    def get_queryset(self, request):
        rows = SupervisionVisit.ever.visible_to(request.user)
        return rows.prefetch_related("plans", "verifications")

    @admin.display(description=_("visit date"), ordering="visited_on")
    def shown_day(self, visit):
        day = format_day(visit.visited_on)
        return f"{day} ({_('Entered by mistake')})" if hasattr(visit, "withdrawal") else day

    shown_year = column(_("year"), "year__year", localised)

    @admin.display(description=_("action plans"))
    def shown_plans(self, visit):
        return _(", ").join(localised(plan.number) for plan in sorted(visit.plans.all(), key=lambda plan: plan.number))

    @admin.display(description=_("verifications at this visit"))
    def shown_count(self, visit):
        return number(len(visit.verifications.all()))

    @admin.display(description=_("file"))
    def shown_file(self, visit):
        if visit.file_id is None:
            return "—"
        words = _("public") if visit.is_file_public else _("not public")
        if hasattr(visit.file, "withholding") or hasattr(visit, "withdrawal"):
            words = _("not public")
        url = reverse("filing:file", args=[visit.file_id])
        return format_html('<a href="{}"><bdi>{}</bdi></a> ({})', url, visit.file, words)
