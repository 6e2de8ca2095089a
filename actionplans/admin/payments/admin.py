"""All payments as one list, which an auditor searches and a spreadsheet may fill."""

from contextlib import suppress
from typing import Any

from django.contrib import admin
from django.contrib.admin.options import IncorrectLookupParameters
from django.core.exceptions import PermissionDenied, ValidationError
from django.db.models import Count, Q, Sum
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils.decorators import method_decorator
from django.utils.html import format_html
from django.utils.translation import pgettext_lazy
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from actionplans.admin.desks import money as pages
from actionplans.admin.payments.export import export_payments
from actionplans.admin.payments.filters import PeriodFilter, ReceiptFilter
from actionplans.admin.payments.receipts import MAY_CHANGE, build_receipt_url, change_receipt
from actionplans.importing.payments import blank_payments, payments_importer
from actionplans.models import FormerReceipt, Funding, Payment
from core.admin.actions import Action
from core.admin.admin import column
from core.admin.record_parts import Row, RowList
from core.admin.search import LONGEST_SEARCH, SearchTerm
from core.admin.years import program_year_filter
from core.governance import gettext_lazy as _
from filing.admin import ReadOnlyAdmin
from persian.amounts import read_rials
from persian.forms import RialField
from persian.jalali import format_day, parse_any_day
from persian.numbers import DASH, rial
from spreadsheets.importing.admin import ImportingAdmin

COUNTS = Q(reversal=None)
IS_CASH = Q(funding__kind=Funding.Kind.CASH)
SUMS_BY_KIND = {"cash": Sum("amount", filter=COUNTS & IS_CASH), "in_kind": Sum("amount", filter=COUNTS & ~IS_CASH)}


def describe_former(receipt: FormerReceipt) -> Row:
    detail = f"{receipt.by}: {receipt.reason}"
    if receipt.file is None:
        checksum = format_html('{} · <bdi class="long">SHA-256: {}</bdi>', detail, receipt.sha256)
        return Row(_("Wrong upload, deleted"), aside=format_day(receipt.at), detail=checksum)
    return Row(receipt.file, reverse("filing:file", args=[receipt.file_id]), format_day(receipt.at), detail)


@admin.register(Payment)
class PaymentAdmin(ImportingAdmin, ReadOnlyAdmin):
    """A payment is recorded and reversed at its budget line."""

    import_permission = "actionplans.add_payment"
    import_title = _("Import payments")
    import_about = _(
        "Use one row per payment, with the plan, paying institution, amount and date. State the unit in the column "
        "heading or a title, such as “million rials”, or you will be asked for it. Payments already recorded are "
        "skipped."
    )
    import_help = "money"

    change_list_template = "admin/actionplans/payment/change_list.html"
    list_display = (
        "shown_day", "shown_amount", "of_funding", "shown_state", "recorded_by", "receipt", "paid_for", "payer", "kind",
    )  # fmt: skip
    list_columns = ("paid_for", "shown_amount", "shown_day", "shown_state", "receipt")
    list_details = ("payer", "kind")
    list_phone = ("shown_amount", "shown_state")
    list_numbers = ("shown_amount",)
    list_filter = (
        program_year_filter("funding__plan__year"),
        ("funding__institution", admin.RelatedOnlyFieldListFilter),
        PeriodFilter,
        ReceiptFilter,
    )
    list_select_related = ("funding__plan__year", "funding__institution", "recorded_by", "file", "reversal")
    ordering = ("-paid_on", "pk")
    search_fields = ("funding__plan__title", "funding__institution__name", "note")
    search_help_text = _("Amount, date, plan, institution or note")
    fields = (
        "of_funding", "shown_amount", "shown_day", "note", "receipt", "shown_state", "recorded_by", "recorded_at",
    )  # fmt: skip
    readonly_fields = ("of_funding", "shown_amount", "shown_day", "receipt", "shown_state")
    own_pages = [
        path("<int:pk>/reverse/", pages.payment_reverse, name="actionplans_payment_reverse"),
        path("<int:pk>/receipt/", change_receipt, name="actionplans_payment_receipt"),
    ]

    payer = column(_("institution"), "funding__institution", order=None)
    kind = column("", "funding", lambda funding: funding.get_kind_display(), order=None)
    paid_for = column(_("plan"), "funding__plan", order="funding__plan__number")
    shown_day = column(_("paid on"), "paid_on", format_day)
    shown_amount = column(_("amount"), "amount", rial)

    @admin.display(description=_("budget"))
    def of_funding(self, payment: Payment) -> str:
        return format_html('<a href="{}">{}</a>', reverse(pages.PAYMENTS, args=[payment.funding_id]), payment.funding)

    @admin.display(description=_("receipt"))
    def receipt(self, payment: Payment) -> str:
        if payment.file_id:
            url = reverse("filing:file", args=[payment.file_id])
            return format_html('<a href="{}"><bdi>{}</bdi></a>', url, payment.file)
        if url := getattr(payment, "receipt_url", ""):
            return format_html('<a class="btn small" href="{}">{}</a>', url, _("Add receipt"))
        return DASH

    @admin.display(description=_("status"))
    def shown_state(self, payment: Payment) -> Any:
        if not hasattr(payment, "reversal"):
            return pgettext_lazy("actionplans", "counted")
        return format_html("{}: <bdi>{}</bdi>", _("reversed"), payment.reversal.reason)

    def get_queryset(self, request: HttpRequest) -> Any:
        return Payment.objects.visible_to(request.user).order_by(*self.ordering)

    def get_matching_rows(self, request: HttpRequest, term: SearchTerm) -> Any:
        """An amount in rials or tomans, or a day, adds to what the words find."""
        found = super().get_matching_rows(request, term)
        typed = term.typed.strip()[:LONGEST_SEARCH]
        everything = self.opts.base_manager.order_by()
        with suppress(ValueError):
            found |= everything.filter(paid_on=parse_any_day(typed))
        with suppress(ValidationError):
            payments: Any = Payment.objects.all()
            of_amount = payments.of_amount(RialField().clean(read_rials(typed, converts_tomans=True)))
            found |= everything.filter(pk__in=of_amount.order_by().values("pk"))
        return found

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> HttpResponse:
        response = super().changelist_view(request, extra_context)
        context = getattr(response, "context_data", {})
        if (changelist := context.get("cl")) is None:
            return response
        context["sums"] = changelist.queryset.aggregate(
            **SUMS_BY_KIND,
            reversed=Count("reversal"),
            without_receipt=Count("pk", filter=COUNTS & Q(file=None)),
        )
        context["period"] = next(spec.form for spec in changelist.filter_specs if isinstance(spec, PeriodFilter))
        context["without_receipt_url"] = changelist.get_query_string({"receipt": "no"})
        if request.user.has_perm(MAY_CHANGE):
            for payment in (row for row in changelist.result_list if not hasattr(row, "reversal")):
                payment.receipt_url = build_receipt_url(payment, list=request.GET.urlencode())
        return response

    def record_actions(self, request: HttpRequest, obj: Payment) -> list[Action]:
        label = _("Replace the receipt") if obj.file_id else _("Add receipt")
        actions = [Action("receipt", label, url=build_receipt_url(obj), permission=MAY_CHANGE, is_primary=True)]
        for receipt in obj.former_receipts.exclude(file=None).select_related("file"):
            text = f"{_('Delete a wrong upload')}: {receipt.file}"
            url = build_receipt_url(obj, earlier=receipt.pk)
            actions.append(Action(f"earlier{receipt.pk}", text, url=url, permission=MAY_CHANGE, is_destructive=True))
        return actions

    def record_lists(self, request: HttpRequest, obj: Payment) -> list[RowList]:
        receipts = FormerReceipt.objects.visible_to(request.user).filter(payment=obj).select_related("file", "by")
        return [RowList(_("Earlier receipts"), [describe_former(receipt) for receipt in receipts])]

    def get_urls(self) -> list[Any]:
        export = path("export/", self.admin_site.admin_view(self.export_view), name="actionplans_payment_export")
        return [export, *super().get_urls()]

    @method_decorator(require_safe)
    def export_view(self, request: HttpRequest) -> HttpResponse:
        """All pages of the list that has the same query."""
        if not self.has_view_permission(request):
            raise PermissionDenied
        try:
            return export_payments(self.get_changelist_instance(request).queryset)
        except IncorrectLookupParameters:
            return redirect("admin:actionplans_payment_changelist")

    def importer(self, request: HttpRequest) -> Any:
        return payments_importer(signed_in_user(request))

    def blank_sheet(self) -> Any:
        return blank_payments()
