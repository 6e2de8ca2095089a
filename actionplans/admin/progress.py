"""Lists of progress reports, indicator readings and their evidence."""

from django.contrib import admin
from django.urls import path, reverse
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from accounts.admin.replaced_forms import ReplacedFormAdmin, asked_row
from actionplans import services
from actionplans.admin import corrections
from actionplans.admin.evidence_form import EvidenceForm
from actionplans.domain.amendments.change_lines import share
from actionplans.importing.readings import blank_readings, readings_importer
from actionplans.models import Evidence, IndicatorReading, ProgressEntry, Verification
from actionplans.models.verification import REPLACED
from actionplans.services.photos import set_photo
from core.admin.admin import column
from core.admin.cells import badge
from core.admin.record_parts import Event, Row, RowList, admin_url, url_for_reader
from core.admin.years import jalali_year_filter, program_year_filter
from filing.versions import VersionedAdmin
from persian.jalali import format_day
from persian.numbers import number
from spreadsheets.importing.admin import ImportingAdmin


def verdict_title(step):
    if step.verdict == Verification.Verdict.RETURNED:
        return step.undo_label if step.is_undo else step.get_verdict_display()
    return _("Verified as %(percent)s") % {"percent": share(step.percent) if step.entry_id else number(step.value)}


class RecordedAdmin(ReplacedFormAdmin):
    """Recorded on the plan's progress page; never changed or deleted."""

    subject_field = ""
    actions = None
    view_on_site = False
    never = ("change", "delete")

    def get_urls(self):
        views = {"withdraw": corrections.withdraw_report, "verdict": corrections.change_verdict}
        own = [
            path(
                f"<int:object_id>/{step}/",
                self.admin_site.admin_view(view),
                {"model": self.model},
                name=f"actionplans_{self.opts.model_name}_{step}",
            )
            for step, view in views.items()
        ]
        return own + super().get_urls()

    def record_badge(self, request, obj):
        is_set_aside = obj.is_undone or obj.is_replaced
        tone = "stop" if is_set_aside else {"verified": "done", "returned": "late"}.get(obj.verdict, "risk")
        return badge(self.shown_verdict(obj), tone)

    def record_summary(self, request, obj):
        kind = super().record_summary(request, obj)
        return format_html('{} · <a href="{}"><bdi>{}</bdi></a>', kind, admin_url(obj.plan), obj.plan)

    def record_actions(self, request, obj):
        return list(corrections.report_actions(obj, request.user))

    def record_lists(self, request, obj):
        rows = [Row(one, url_for_reader(self.admin_site, request, one)) for one in obj.evidence.all()]
        return [RowList(_("evidence"), rows)]

    def record_history(self, request, obj):
        return [Event(verdict_title(one), one.at, one.by, one.reason) for one in obj.verifications.select_related("by")]

    def adding_url(self, request):
        subjects = self.opts.get_field(self.subject_field).related_model.objects.all()
        subject = asked_row(request, self.subject_field, subjects)
        if subject is None and self.subject_field == "indicator":
            return reverse("admin:actionplans_actionplan_changelist")  # the sheet of all plans has no indicators
        if subject is None:
            return reverse("admin:actionplans_progress_desk")
        return reverse("admin:actionplans_actionplan_progress", args=[subject.plan_id])

    def get_visible_rows(self, request):
        return super().get_queryset(request)

    def get_queryset(self, request):
        rows = self.get_visible_rows(request)
        return rows.with_verdict().annotate(
            is_undone=rows.undo_exists(),
            is_withdrawn=rows.undo_exists(is_withdrawal=True),
            is_replaced=rows.replaced_condition(),
        )

    shown_day = column(_("as of"), "as_of", format_day)

    @admin.display(description=_("verification result"))
    def shown_verdict(self, row):
        if row.is_replaced:
            return REPLACED
        if row.is_undone:
            return Verification(is_withdrawal=row.is_withdrawn).undo_label
        return Verification.Verdict(row.verdict).label if row.verdict else _("awaiting verification")


@admin.register(ProgressEntry)
class ProgressEntryAdmin(RecordedAdmin):
    subject_field = "activity"
    list_display = ["shown_day", "activity", "plan", "shown_percent", "shown_verdict", "recorded_by"]
    list_columns = ["activity", "shown_percent", "shown_verdict", "shown_day", "recorded_by"]
    list_details = ["plan"]
    list_phone = ["shown_percent", "shown_verdict"]
    list_filter = [program_year_filter("activity__plan__year")]
    list_select_related = ["activity__plan__year", "recorded_by"]
    search_fields = ["activity__title"]
    readonly_fields = ["shown_percent"]
    fields = [
        "activity", "as_of", "shown_percent", "progress_word", "narrative", "fall_reason", "obstacle",
        "corrective_action", "recorded_by", "recorded_at",
    ]  # fmt: skip

    shown_percent = column(_("percent complete"), "percent", number)
    plan = column(_("action plan"), "activity__plan", order=None)


@admin.register(IndicatorReading)
class IndicatorReadingAdmin(ImportingAdmin, RecordedAdmin):
    subject_field = "indicator"
    readonly_fields = ["shown_value"]
    fields = ["indicator", "as_of", "shown_value", "note", "recorded_by", "recorded_at"]
    list_display = ["shown_day", "indicator", "shown_value", "shown_verdict", "recorded_by"]
    list_columns = ["indicator", "shown_value", "shown_verdict", "shown_day", "recorded_by"]
    list_phone = ["shown_value", "shown_verdict"]
    list_filter = [program_year_filter("indicator__plan__year")]
    list_select_related = ["indicator__plan__year", "recorded_by"]
    search_fields = ["indicator__title"]
    import_permission = "actionplans.add_indicatorreading"
    import_title = _("Import indicator readings")
    import_about = _(
        "Use one row per reading, with the indicator, value and date. The template already lists the indicators for "
        "the years in progress. Enter the total or level so far, not the increase. Readings already recorded are "
        "skipped."
    )
    import_editor = "admin/actionplans/import_readings_rows.html"
    import_help = "recording"

    def importer(self, request):
        return readings_importer(request.user)

    def blank_sheet(self):
        return blank_readings()

    shown_value = column(_("value"), "value", number)


@admin.register(Evidence)
class EvidenceAdmin(VersionedAdmin):
    """Evidence comes in with its entry; here it gets a better caption, or is released to everyone."""

    form = EvidenceForm
    list_display = ["caption", "subject", "is_public", "is_photo", "added_by"]
    list_details = ["subject"]
    list_filter = [jalali_year_filter("added_at"), "is_public"]
    search_fields = ["caption"]
    list_select_related = ["entry__activity__plan__year", "reading__indicator__plan__year", "added_by"]
    fields = ["subject", "file", "caption", "is_public", "is_photo"]
    readonly_fields = ["subject", "file"]
    actions = None
    never = ("add", "delete")

    def save_model(self, request, obj, form, change):
        typed = {name: form.cleaned_data[name] for name in ("caption", "is_public")}
        services.describe_evidence(evidence=obj, by=request.user, **typed)
        set_photo(evidence=obj, thumbnail=form.thumbnail, by=request.user)

    @admin.display(description=_("photo"), boolean=True)
    def is_photo(self, evidence):
        return evidence.thumbnail_id is not None

    @admin.display(description=_("evidence for"))
    def subject(self, evidence):
        return evidence.entry or evidence.reading
