"""The list of members. A member's own page is ``members.admin.staff``; the fieldsets show its earlier versions."""

from django.contrib import admin
from django.db.models import Q
from django.http import Http404
from django.urls import path
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.admin.admin import column
from core.admin.cells import first_and_count
from core.admin.search import Phrase, matches_translation
from council.admin.base import ReadableHistoryAdmin, TypedAdmin
from filing.admin import ReadOnlyAdmin
from members.admin.city_filter import CityFilter
from members.admin.exchange.admin import ExportFirmsMixin
from members.admin.firm_list import FirmList, MemberTabs, SectorFilter, SizeFilter, TypeFilter, contact_cell, size_name
from members.admin.reviewing import colleagues, views
from members.admin.staff import merge_views
from members.admin.staff import views as member
from members.admin.staff.corrections import delete_page
from members.admin.staff.first_account import account_page
from members.admin.staff.status import status_badge
from members.admin.survey_corrections import delete_response
from members.domain.matching import match_key
from members.models import Firm
from members.services.duplicates import spellings
from persian.cities import city_name
from persian.contacts import mobile_of
from persian.digits import to_latin
from persian.identifiers import canonical_code
from persian.jalali import format_day, format_moment
from persian.text import normalise


@admin.register(Firm)
class FirmAdmin(ExportFirmsMixin, TypedAdmin, ReadOnlyAdmin, ReadableHistoryAdmin):
    list_display = [
        "name", "status", "shown_city", "shown_size", "joined", "shown_until", "tracking_code", "sector", "contact",
        "is_sample",
    ]  # fmt: skip
    list_columns = ["name", "status", "sector", "contact", "joined"]
    list_details = ["shown_city", "shown_size"]
    list_numbers = ["joined"]
    list_filter = [MemberTabs, ("sections", SectorFilter), CityFilter, ("size", SizeFilter), ("legal_kind", TypeFilter)]
    link_filters = ["state"]
    search_fields = ["name", *Firm.CONTACTS]
    search_help_text = _("Name, contact, ID or tracking code")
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
        path("account/", account_page, name="members_firm_account"),
        path("<int:pk>/review/", views.firm_review, name="members_review"),
        path("<int:pk>/standing/<slug:act>/", views.firm_standing, name="members_firm_standing"),
        path("<int:pk>/action/<slug:name>/", member.member_action, name="members_firm_action"),
        path("<int:pk>/survey/<int:year>/", member.member_survey, name="members_firm_survey"),
        path("<int:pk>/survey/<int:year>/mistake/", delete_response, name="members_firm_survey_mistake"),
        path("<int:pk>/mistake/", delete_page, name="members_firm_mistake"),
        path("<int:pk>/merge/", merge_views.merge_page, name="members_firm_merge"),
        path("people/<int:pk>/<slug:act>/", colleagues.change_representative, name="members_representative"),
        path("changes/<int:pk>/", views.change_review, name="members_change_review"),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)

    def get_changelist(self, request, **kwargs):
        return FirmList

    def add_view(self, request, form_url="", extra_context=None):
        return member.member_add(request)

    def change_view(self, request, object_id, form_url="", extra_context=None):
        if not (object_id.isascii() and object_id.isdecimal() and len(object_id) < 19):
            raise Http404
        return member.member_page(request, int(object_id))

    def get_matching_rows(self, request, search_term):
        """The shared search, and also names in any spelling (ك/ک, ZWNJ, «شرکت») and codes in any digits."""
        term = normalise(search_term.typed, one_line=True)[:160]
        found = Q(match_key__contains=match_key(term)) if match_key(term) else Q(pk__in=[])
        found |= Q(tracking_code=term.upper())
        found |= Q(pk__in=super().get_matching_rows(request, search_term).values("pk"))
        if code := canonical_code(term):
            found |= Q(national_id=code) | Q(licence_number=code) | Q(contact_phone=code)
        if mobile := mobile_of(term):
            found |= Q(contact_phone__in=spellings(mobile))
        if (latin := to_latin(term)).isascii():
            found |= Q(name_en__icontains=latin) | matches_translation(Firm, ["name"], Phrase(latin))
        return Firm.objects.filter(found).order_by()

    status = column(_("status"), "", status_badge, order="state")
    sector = column(_("sector"), "listed_sectors", first_and_count, order=None)
    contact = column(pgettext_lazy("members", "Contact"), "", contact_cell)
    joined = column(pgettext_lazy("members", "Joined"), "active_since", format_day)
    shown_size = column(_("size"), "size", lambda size: size and size_name(Firm.Size(size).label))
    shown_applied = column(_("applied at"), "applied_at", format_moment, order=None)
    shown_city = column(_("city"), "city", city_name)
    shown_since = column(_("member since"), "active_since", format_day)
    shown_until = column(_("profile confirmed until"), "confirmed_until", format_day)
    shown_founded = column(_("year founded"), "founded", order=None)
