"""The admin's lists of buyer requests and bids. Their rows open the request's page."""

from django.contrib import admin
from django.db.models import Q
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from core.admin.admin import column, isolated
from core.admin.cells import short_datetime
from core.admin.tabs import ChoiceTabs, tab_filter
from council.admin.base import CouncilAdmin
from council.models import Cluster, Institution
from filing.admin import ReadOnlyAdmin
from market.admin.buyer_applications import buyer_applications
from market.admin.mistakes import need_mistake
from market.admin.status import request_status
from market.importing.purchases import ABOUT, blank_purchases, purchases_importer
from market.models import Need, NeedAnswer
from market.models.need import POST
from market.views.needs.mine.reading import with_activity, works_in_admin
from members.domain.name_order import FirmName
from persian.digits import localised
from persian.numbers import DASH, number
from spreadsheets.importing.admin import ImportingAdmin

ENDED = Q(state__in=[Need.State.DECIDED, Need.State.WITHDRAWN])
TABS = {
    "current": (pgettext_lazy("buyer requests", "Current"), ~ENDED),
    "outcome": (_("Awaiting outcome"), lambda rows: rows.without_outcome(timezone.now())),
    "drafts": (pgettext_lazy("buyer requests", "Drafts"), Q(state=Need.State.DRAFT)),
    "ended": (pgettext_lazy("buyer requests", "Ended"), ENDED),
}


class OutcomeFilter(admin.ChoicesFieldListFilter):
    def choices(self, changelist):
        """An outcome opens the Ended tab, because no current request has one."""
        everything, *outcomes = super().choices(changelist)
        yield everything
        for (key, _label), choice in zip(self.field.flatchoices, outcomes, strict=True):
            if key == Need.Outcome.LOCAL:
                choice["display"] = _("bought from a member firm or in the province")
            yield choice | {"query_string": changelist.get_query_string({self.lookup_kwarg: key, "waits": "ended"})}


class OpensRequest(ReadOnlyAdmin, CouncilAdmin):
    """A role that may only read requests keeps the read-only record."""

    def change_view(self, request, object_id, *args, **kwargs):
        is_redirected = request.method != "POST" and works_in_admin(request.user) and self.has_view_permission(request)
        if is_redirected and (row := self.get_object(request, object_id)):
            return redirect(self.request_url(row))
        return super().change_view(request, object_id, *args, **kwargs)


@admin.register(Need)
class NeedAdmin(ImportingAdmin, OpensRequest):
    """Needs as a list, which a spreadsheet of state purchases may fill."""

    import_permission = POST
    import_title = _("Import tenders from a spreadsheet")
    import_about = ABOUT
    import_help = "market"
    own_pages = [
        path("buyer-applications/", buyer_applications, name="market_buyer_applications"),
        path("<int:pk>/mistake/", need_mistake, name="market_need_mistake"),
    ]

    list_display = ["shown_number", "title", "institution", "state", "shown_deadline", "outcome", "is_sample"]
    list_display += ["status", "buyer", "bids"]
    list_columns = ["shown_number", "title", "status", "bids", "shown_deadline"]
    list_name = "title"
    list_details = ["buyer"]
    list_numbers = ["bids", "shown_deadline"]
    list_filter = [tab_filter("waits", TABS, default="current"), "institution", ("outcome", OutcomeFilter)]
    link_filters = ["state"]
    change_list_template = "admin/market/need/list.html"
    list_select_related = ["institution"]
    search_fields = ["title", "title_en", "institution__name", "buyer_name", "setad_number"]
    exclude = ["row_version"]

    def get_queryset(self, request):
        return with_activity(super().get_queryset(request).visible_to(request.user))

    def request_url(self, need):
        return reverse("market:need_desk", args=[need.number])

    shown_number = column(_("number"), "number", localised)
    shown_deadline = column(_("bid deadline"), "deadline", short_datetime)
    status = column(_("status"), "", request_status, order="state")
    buyer = column(_("buyer"), "buyer", order=None)

    @admin.display(description=_("bids"), ordering="answer_count")
    def bids(self, need):
        """A tender's bids are not known here."""
        if need.is_state_purchase:
            return _("In Setad")
        return number(need.answer_count) if need.opened_at else DASH

    def importer(self, request):
        host = Institution.objects.filter(pk__in=Cluster.objects.values("host_institution"))
        return purchases_importer(request.user, list(host))

    def blank_sheet(self):
        return blank_purchases()


@admin.register(NeedAnswer)
class NeedAnswerAdmin(OpensRequest):
    """Sealed here as everywhere: before the deadline staff meet no row of it."""

    list_display = ["need", "bidder", "rials", "state", "filed_at", "is_sample"]
    list_columns = ["bidder", "state", "rials", "filed_at"]
    list_details = ["need"]
    list_numbers = ["rials", "filed_at"]
    list_tones = {"chosen": "fine"}
    list_filter = [("state", ChoiceTabs)]
    sample_field = "need__is_sample"
    list_select_related = ["need", "firm"]
    open_states = [NeedAnswer.State.SUBMITTED]
    search_fields = ["need__title", "firm__name"]
    exclude = ["row_version"]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)

    def request_url(self, bid):
        return f"{reverse('market:need_desk', args=[bid.need.number])}#a{bid.pk}"

    bidder = column(_("firm"), "firm", isolated, order=FirmName("firm"))
    rials = column(_("price in rials"), "price", number)
