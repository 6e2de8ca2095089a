"""The market and its tenders as optional modules."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register
from market.models import Need

register(
    Module(
        key="market",
        title=_("Market"),
        description=_("Buyer requests and members’ bids, outside purchases and market gaps."),
        order=10,
        urls=("market:*", "admin:market_*"),
        published=(
            "market:board",
            "market:case_figures",
            "market:case_csv",
            "market:case_released",
            "market:finding_list",
            "market:finding_detail",
            "market:need_list",
            "market:need_feed",
            "market:need_detail",
        ),
        always_open=("market:need_letters_stop",),
        code=("market.*",),
        message_kinds=("market.*",),
        jobs=("figures of cases",),
        search_kinds=("need", "finding"),
        help_pages=("market",),
        topics=("needs",),
        unfinished=(
            (
                _("Requests and tenders without an outcome"),
                lambda: Need.objects.filter(state__in=[Need.State.OPEN, Need.State.CLOSED]).count(),
            ),
        ),
    )
)
register(
    Module(
        key="tenders",
        title=_("Tenders"),
        description=_("Public tenders that staff enter or import for members. Requires the Market module."),
        order=20,
        requires="market",
        # Tenders that were announced stay in the market, so they can still be corrected and concluded.
        urls=(
            "market:purchase_new",
            "market:purchase_import",
            "market:purchase_blank",
            "admin:market_need_import",
            "admin:market_need_blank",
        ),
    )
)
