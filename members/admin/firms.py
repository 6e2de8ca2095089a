"""Firms as staff read them: everything in one form. What changes a firm goes through the review desk."""

from django.contrib import admin
from django.db.models import Exists, OuterRef, Q
from django.urls import path, reverse
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from core.admin.admin import column
from council.admin.base import ReadableHistoryAdmin, TypedAdmin
from filing.admin import ReadOnlyAdmin, ReadOnlyInline
from members.exchange.admin import ExportFirmsMixin
from members.matching import match_key
from members.models import Firm, FirmChange, FirmDocument, FirmReview, Representative
from members.reviewing import colleagues, views
from members.services.colleagues import STAFF_PERMISSION
from persian.identifiers import canonical_code
from persian.jalali import format_day, format_moment
from persian.text import normalise


class RepresentativeInline(ReadOnlyInline):
    model = Representative
    fields = readonly_fields = ["user", "position", "shown_since", "shown_until", "removal_reason", "shown_action"]

    shown_since = column(_("since"), "joined_at", format_moment, order=None)
    shown_until = column(_("until"), "left_at", format_moment, order=None)

    def get_queryset(self, request):
        restorable = Representative.objects.restorable().filter(pk=OuterRef("pk"))
        return super().get_queryset(request).select_related("user").annotate(is_restorable=Exists(restorable))

    def get_fields(self, request, obj=None):
        return self.fields if request.user.has_perm(STAFF_PERMISSION) else self.fields[:-1]

    @admin.display(description=_("action"))
    def shown_action(self, row):
        if row.pk is None or not (row.is_current or row.is_restorable):
            return ""
        act = "remove" if row.is_current else "restore"
        url = reverse("admin:members_representative", args=[row.pk, act])
        return format_html('<a href="{}">{}</a>', url, colleagues.ACTIONS[act][1])


class DocumentInline(ReadOnlyInline):
    model = FirmDocument
    fields = readonly_fields = ["kind", "shown_file", "added_by", "shown_added", "shown_removed"]

    @admin.display(description=_("file"))
    def shown_file(self, row):
        return format_html('<a href="{}"><bdi>{}</bdi></a>', reverse("filing:file", args=[row.file_id]), row.file)

    shown_added = column(_("added at"), "added_at", format_moment, order=None)
    shown_removed = column(_("withdrawn at"), "removed_at", format_moment, order=None)


class ReviewInline(ReadOnlyInline):
    model = FirmReview
    fields = readonly_fields = ["shown_at", "act", "by", "message", "note"]

    shown_at = column(_("at"), "at", format_moment, order=None)


class ChangeInline(ReadOnlyInline):
    model = FirmChange
    fields = readonly_fields = ["shown_link", "shown_asked", "asked_by", "decided_by", "message"]

    @admin.display(description=_("status"))
    def shown_link(self, row):
        return format_html(
            '<a href="{}">{}</a>', reverse("admin:members_change_review", args=[row.pk]), row.get_state_display()
        )

    shown_asked = column(_("asked at"), "asked_at", format_moment, order=None)


@admin.register(Firm)
class FirmAdmin(ExportFirmsMixin, TypedAdmin, ReadOnlyAdmin, ReadableHistoryAdmin):
    list_display = ["name", "state", "city", "size", "shown_since", "shown_until", "tracking_code"]
    list_filter = ["state", "sections", "size", "legal_kind", "city"]
    search_fields = ["name"]
    search_help_text = _("Name in any spelling, tracking code, national ID or licence number")
    show_full_result_count = False
    inlines = [DocumentInline, RepresentativeInline, ReviewInline, ChangeInline]
    readonly_fields = ["state", "tracking_code", "shown_applied", "shown_since", "shown_until", "shown_founded"]
    fieldsets = [
        (
            None,
            {
                "fields": [
                    ("name", "name_en"), ("state", "tracking_code"), ("shown_applied", "shown_since"), "shown_until",
                ]
            },
        ),
        (_("Subject to review"), {"fields": Firm.REVIEWED_FIELDS[2:]}),
        (
            _("Maintained by the firm"),
            {"fields": ["shown_founded", *(name for name in Firm.KEPT_FIELDS if name != "founded"), "capabilities"]},
        ),
        (_("Contact details (never public)"), {"fields": [*Firm.CONTACTS, "language"]}),
        (_("Public visibility"), {"fields": ["is_listed", *Firm.CONSENTS]}),
    ]  # fmt: skip
    own_pages = [
        path("review/", views.review_queue, name="members_review_queue"),
        path("<int:pk>/review/", views.firm_review, name="members_review"),
        path("<int:pk>/standing/<slug:act>/", views.firm_standing, name="members_firm_standing"),
        path("people/<int:pk>/<slug:act>/", colleagues.change_representative, name="members_representative"),
        path("changes/<int:pk>/", views.change_review, name="members_change_review"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)

    def get_search_results(self, request, queryset, search_term):
        """Names are equal but for their spelling (ك/ک, ZWNJ, «شرکت»); codes in any digits."""
        term = normalise(search_term, one_line=True)[:160]
        if not term:
            return queryset, False
        code = canonical_code(term) or ""
        found = Q(match_key__contains=match_key(term)) if match_key(term) else Q(pk__in=[])
        found |= Q(tracking_code=term.upper()) | Q(national_id=code) | Q(licence_number=code)
        if term.isascii():
            found |= Q(name_en__icontains=term)
        return queryset.filter(found), False

    shown_applied = column(_("applied at"), "applied_at", format_moment, order=None)
    shown_since = column(_("member since"), "active_since", format_day)
    shown_until = column(_("profile confirmed until"), "confirmed_until", format_day)
    shown_founded = column(_("year founded"), "founded", order=None)
