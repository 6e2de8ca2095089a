"""The needs at the desk of staff: to be read; what happens is done on the pages of the needs themselves."""

from django.contrib import admin
from django.urls import path, reverse
from django.utils import timezone
from django.utils.html import format_html
from django.utils.translation import gettext_lazy as _

from core.admin.admin import choice_filter, column
from council.admin.base import CouncilAdmin
from council.models import Cluster, Institution
from filing.admin import ReadOnlyAdmin
from market.admin.buyer_applications import buyer_applications
from market.models import Need, NeedAnswer
from market.models.need import POST
from market.purchases.importing import ABOUT, blank_purchases, purchases_importer
from persian.digits import localised
from persian.jalali import format_moment
from spreadsheets.importing.admin import ImportingAdmin

WAITS = {"outcome": (_("past the deadline, with no outcome"), lambda rows: rows.without_outcome(timezone.now()))}


@admin.register(Need)
class NeedAdmin(ImportingAdmin, ReadOnlyAdmin, CouncilAdmin):
    """Needs as a list, which a spreadsheet of state purchases may fill."""

    import_permission = POST
    import_title = _("Import tenders from a spreadsheet")
    import_about = ABOUT
    import_help = "market"
    own_pages = [path("buyer-applications/", buyer_applications, name="market_buyer_applications")]

    list_display = ["shown_number", "shown_title", "institution", "state", "shown_deadline", "outcome", "is_sample"]
    list_display_links = ["shown_number"]
    list_filter = [choice_filter(_("pending"), "waits", WAITS), "state", "outcome", "institution"]
    list_select_related = ["institution"]
    search_fields = ["title", "title_en", "institution__name"]
    show_full_result_count = False
    exclude = ["row_version"]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)

    shown_number = column(_("number"), "number", localised)

    @admin.display(description=_("buyer request"))
    def shown_title(self, need):
        """Leads to the page where it is worked at."""
        return format_html('<a href="{}"><bdi>{}</bdi></a>', reverse("market:need_desk", args=[need.number]), need)

    shown_deadline = column(_("bid deadline"), "deadline", format_moment)

    def importer(self, request):
        host = Institution.objects.filter(pk__in=Cluster.objects.values("host_institution"))
        return purchases_importer(request.user, list(host))

    def blank_sheet(self):
        return blank_purchases()


@admin.register(NeedAnswer)
class NeedAnswerAdmin(ReadOnlyAdmin, CouncilAdmin):
    """Sealed here as everywhere: before the deadline staff meet no row of it."""

    list_display = ["need", "firm", "price", "state", "filed_at"]
    list_select_related = ["need", "firm"]
    search_fields = ["need__title", "firm__name"]
    show_full_result_count = False
    exclude = ["row_version"]

    def get_queryset(self, request):
        return super().get_queryset(request).visible_to(request.user)
