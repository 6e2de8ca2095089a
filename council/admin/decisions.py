"""Proposals are written here; adopting, rejecting and deferring has a page of its own."""

from django.contrib import admin
from django.core.exceptions import PermissionDenied
from django.urls import path
from django.utils.html import format_html

from core.admin.admin import choice_filter, column, jalali_year_filter
from core.admin.autocomplete import NewestOrFound
from core.governance import gettext_lazy as _
from council.admin import ballots, pages, revoking
from council.admin.base import ClosingAdmin, CouncilAdmin
from council.forms import DecisionForm, adopted_label, newest_adopted
from council.models import Decision
from filing.versions import VersionedAdmin
from persian.digits import localised

# The list that the desk's first page counts.
WAITS = {"council": (_("awaiting the council’s decision"), lambda rows: rows.waiting())}
WaitsFilter = choice_filter(_("pending"), "waits", WAITS)


@admin.register(Decision)
class DecisionAdmin(ClosingAdmin, CouncilAdmin, VersionedAdmin, admin.ModelAdmin):
    """Only what is not decided yet can be written; an adopted decision never changes."""

    form = DecisionForm
    list_display = ["shown_name", "meeting", "text", "state", "adopted_on", "is_sample"]
    list_filter = [
        choice_filter(_("pending"), "waits", WAITS),
        jalali_year_filter("agenda_item__meeting__held_on"),
        "state",
        "is_sample",
    ]
    list_select_related = ["agenda_item__meeting__year", "source"]
    list_per_page = 50
    search_fields = ["number", "text", "text_en"]
    offered, offered_as = staticmethod(newest_adopted), staticmethod(adopted_label)
    fields = ["agenda_item", ("text", "text_en"), ("supersedes", "confidential_until")]
    decided_fields = [
        ("state", "shown_name", "adopted_on"),
        ("votes_for", "votes_against", "votes_abstain", "by_consensus"),
        ("shown_recorder", "recorded_at", "source"),
    ]
    actions = None
    own_pages = [
        path("<int:object_id>/decide/", pages.decision_decide, name="council_decision_decide"),
        path("<int:object_id>/revoke/", revoking.decision_revoke, name="council_decision_revoke"),
        *ballots.pages(),
    ]

    def get_queryset(self, request):
        return super().get_queryset(request).select_related("agenda_item__meeting__year")

    def get_form(self, request, obj=None, change=False, **kwargs):
        widgets = {"supersedes": NewestOrFound(Decision.supersedes.field, request)}
        return super().get_form(request, obj, change, widgets=widgets, **kwargs)

    def get_fields(self, request, obj=None):
        return [*self.fields, *self.decided_fields] if obj and not obj.is_open else self.fields

    def get_readonly_fields(self, request, obj=None):
        decided = [name for row in self.decided_fields for name in row]
        return ["agenda_item", *decided] if obj else decided

    def has_delete_permission(self, request, obj=None):
        """A confidential proposal is withdrawn instead: deleting it would open what was said and filed under it."""
        is_free = obj is None or (obj.is_open and not obj.is_confidential)
        return is_free and super().has_delete_permission(request, obj)

    def render_change_form(self, request, context, *args, obj=None, **kwargs):
        context["can_move"] = obj is not None and pages.can_move(obj)
        return super().render_change_form(request, context, *args, obj=obj, **kwargs)

    def delete_model(self, request, obj):
        """Under the meeting's lock: what was adopted since the question was shown is not deleted."""
        if not pages.locked(obj).is_open:
            raise PermissionDenied
        super().delete_model(request, obj)

    @admin.display(description=_("decision"), ordering="number")
    def shown_name(self, decision):
        if not decision.number:
            return _("proposal")
        return format_html('{} <bdi dir="ltr">{}</bdi>', _("decision"), localised(decision.number))

    shown_recorder = column(_("recorded by"), "recorded_by", order=None)

    meeting = column(_("meeting"), "agenda_item__meeting", pages.meeting_name, order=None)
