"""Dues are optional, and off until a cluster switches them on."""

from django.utils.translation import gettext_lazy as _

from core.modules import Module, register
from dues.domain.balances import overpaid_charges, overpaid_enrolments
from dues.models import Receipt

register(
    Module(
        key="dues",
        title=_("Dues"),
        description=_("Yearly membership fees, payments, receipts and arrears, and the payment of course fees."),
        order=70,
        is_on_by_default=False,
        urls=("dues:*", "admin:dues_*"),
        published=("dues:totals", "dues:receipt", "dues:learner_receipt"),
        code=("dues.*",),
        message_kinds=("dues.*",),
        jobs=("charge dues to new members", "publish dues totals", "dues reminders"),
        fields=("records_fees",),
        help_pages=("dues",),
        unfinished=(
            (_("Bank receipts awaiting confirmation"), lambda: Receipt.objects.pending().count()),
            (_("Refunds due"), lambda: overpaid_charges().count() + overpaid_enrolments().count()),
        ),
    )
)
