"""Admin lists: members' dues with the arrears, receipts to confirm, payments and the yearly fees."""

from typing import Any, ClassVar

from django.contrib import admin, messages
from django.core.exceptions import PermissionDenied
from django.db.models import Q
from django.db.models.functions import Coalesce
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils.html import format_html
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from accounts.domain.current_user import signed_in_user
from core.admin.actions import Action
from core.admin.admin import JalaliModelAdmin, ListedAdmin, choice_filter, column, isolated
from core.admin.cells import Link, badge, fine, short_date, two_lines
from core.admin.tabs import tab_filter
from core.admin.years import jalali_year_filter, program_year_filter
from dues import services
from dues.admin import accounts, pages
from dues.admin.forms import CONFIRMS_CHARGES, FeeScheduleForm
from dues.domain.balances import hides_course_fees, year_totals
from dues.importing import blank_payments, payments_importer
from dues.models import RECEIVED, REFUNDED, TRANSFERRED, Charge, FeeSchedule, Payment, Receipt
from dues.services.charges import missing_charges
from filing.versions import VersionedAdmin
from members.domain.name_order import FirmName
from members.models import Firm, Network
from persian.forms import JalaliYearField, RialOrZeroField
from persian.jalali import today, year_of
from persian.numbers import DASH, number
from spreadsheets.importing.admin import ImportingAdmin
from trainings.forms.fee_change import FeeChangeAdmin

READ_ONLY = ("add", "change", "delete")
FIRM_SEARCH = ("name", "name_en", "national_id", "licence_number", "contact_phone")
STATUSES = {
    "open": (_("Not fully paid"), lambda rows: rows.filter(balance__gt=0)),
    "overdue": (_("In arrears"), lambda rows: rows.filter(pk__in=Charge.objects.overdue().values("pk"))),
    "settled": (_("Settled"), lambda rows: rows.filter(balance__lte=0)),
}
KINDS = {
    "payment": (_("Payments"), RECEIVED),
    "refund": (_("Refunds"), REFUNDED),
    "transfer": (_("Credit transfers"), TRANSFERRED),
    "waiver": (_("Waived"), Q(is_waiver=True)),
}
RECEIPT_STATES = {state: (label, Q(state=state)) for state, label in Receipt.State.choices}
RECORDERS = {"own": (_("Recorded by own representative"), lambda rows: rows.filter(is_self_recorded=True))}


def status_of(charge: Any) -> str:
    owes = gettext("Owes %(amount)s") % {"amount": number(charge.balance)} if charge.balance > 0 else ""
    if charge.has_pending_receipt:
        return two_lines(badge(gettext("Receipt to confirm"), "run"), owes)
    if charge.balance < 0 < charge.paid:
        return badge(f"{gettext('Refund due')} {number(min(-charge.balance, charge.paid))}", "risk")
    if not owes:
        return fine(gettext("Settled"))
    return badge(owes, "late") if charge.due_on < today() else two_lines(owes, gettext("Not due yet"))


def purpose_of(payment: Payment) -> Any:
    return payment.subject.schedule if payment.charge_id else payment.subject.course


def payment_status(payment: Any) -> str:
    status = badge(payment.status, "stop" if payment.is_reversed else "fine")
    return two_lines(status, payment.is_self_recorded and gettext("Recorded by own representative"))


@admin.register(Charge)
class ChargeAdmin(ListedAdmin):
    never = READ_ONLY
    change_list_template = "admin/dues/charge_list.html"
    list_display = ("member", "year", "fee", "paid", "waived", "balance", "status", "membership", "is_sample")
    list_columns = ("member", "status", "fee", "paid", "waived")
    list_details = ("year", "membership")
    list_numbers = ("fee", "paid", "waived")
    list_filter = (tab_filter("status", STATUSES, default="open"), program_year_filter("schedule"))
    sample_field = "schedule__is_sample"
    ordering: ClassVar[Any] = ("-schedule__year", FirmName("firm"), "pk")
    search_fields = tuple(f"firm__{name}" for name in FIRM_SEARCH)
    own_pages = [
        path("add-charges/", pages.add_charges, name="dues_add_charges"),
        path("<int:pk>/mistake/", pages.delete_charge, name="dues_charge_mistake"),
        path("refunds/", pages.refunds_due, name="dues_refunds"),
        path("export/", pages.export, name="dues_export"),
        path("courses/", accounts.course_list, name="dues_course_list"),
        path("courses/<int:pk>/", accounts.course_page, name="dues_course"),
        path("enrolments/<int:pk>/", accounts.enrolment_page, name="dues_enrolment"),
    ]

    member = column(_("member"), "firm", isolated, order=FirmName("firm"))
    year = column(_("year"), "schedule", str, order="schedule__year")
    fee = column(_("fee (rials)"), "fee", number)
    paid = column(_("paid (rials)"), "paid", number)
    waived = column(_("waived (rials)"), "waived", lambda amount: number(amount) if amount else DASH)
    balance = column(_("balance (rials)"), "balance", number)
    status = column(_("status"), "", status_of, order="balance")
    membership = column("", "firm", lambda firm: "" if firm.state == Firm.State.ACTIVE else firm.get_state_display())

    def get_visible_rows(self, request: HttpRequest) -> Any:
        return Charge.objects.visible_to(request.user)

    def get_queryset(self, request: HttpRequest) -> Any:
        return self.get_visible_rows(request).with_balance().select_related("schedule", "firm")

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> HttpResponse:
        years = year_totals()
        latest = next((year for year in years if year.schedule.starts_on <= today()), None)
        totals = next((year for year in years if year.schedule.key == request.GET.get("year")), latest)
        needs_fee = latest is None or latest.schedule.ends_on < today()
        return super().changelist_view(request, {"totals": totals, "needs_fee": needs_fee} | (extra_context or {}))

    def change_view(self, request: HttpRequest, object_id: str, *args: Any, **kwargs: Any) -> HttpResponse:
        response: HttpResponse = accounts.charge_page(request, object_id)
        return response


class OpensAccount(ListedAdmin):
    """A list whose rows open the account that they belong to."""

    never = READ_ONLY

    def change_view(self, request: HttpRequest, object_id: str, *args: Any, **kwargs: Any) -> HttpResponse:
        if not self.has_view_permission(request):
            raise PermissionDenied
        row: Any = self.get_object(request, object_id)
        if row is None:
            raise Http404
        if row.charge_id:
            return redirect("admin:dues_charge_change", row.charge_id)
        return redirect("admin:dues_enrolment", row.enrolment_id)


@admin.register(Receipt)
class ReceiptAdmin(OpensAccount):
    list_display = ("dues", "rials", "day", "reference", "state", "year", "is_sample")
    list_columns = ("dues", "state", "reference", "rials", "day")
    list_details = ("year",)
    list_numbers = ("rials", "day")
    list_phone = ("state", "rials")
    list_tones = {"pending": "run", "confirmed": "fine", "rejected": "late"}
    list_filter = (tab_filter("state__exact", RECEIPT_STATES, default=Receipt.State.PENDING),)
    sample_field = "charge__schedule__is_sample"
    search_fields = ("reference", *(f"charge__firm__{name}" for name in FIRM_SEARCH))
    list_select_related = ("charge__firm", "charge__schedule")
    own_pages = [path("<int:pk>/reopen/", pages.reopen_receipt, name="dues_receipt_reopen")]

    dues = column(_("member"), "charge__firm", isolated, order=FirmName("charge__firm"))
    year = column(_("year"), "charge__schedule", str)
    rials = column(_("amount (rials)"), "amount", number)
    day = column(_("paid on"), "paid_on", short_date)


@admin.register(Payment)
class PaymentAdmin(ImportingAdmin, OpensAccount):
    list_display = ("paid_for", "rials", "day", "reference", "status", "payer", "is_sample")
    list_columns = ("payer", "status", "reference", "rials", "day")
    list_details = ("paid_for",)
    list_numbers = ("rials", "day")
    list_phone = ("status", "rials")
    list_filter = (
        tab_filter("kind", KINDS),
        jalali_year_filter("paid_on"),
        choice_filter(_("recorded by"), "recorded", RECORDERS),
    )
    search_fields = ("reference", "enrolment__learner__full_name", *(f"charge__firm__{name}" for name in FIRM_SEARCH))
    sample_field: Any = Coalesce("charge__schedule__is_sample", "enrolment__course__is_sample")
    change_list_template = "admin/dues/payment_list.html"
    import_permission = accounts.MAY_RECORD
    import_title = _("Import dues payments")
    import_about = _(
        "Upload the bank’s statement as it is, or a list with the member, amount and date. Money goes to the year that "
        "the file names, else to the one debt that it equals, else to the oldest."
    )
    import_help = "dues"

    payer = column(_("name"), "", lambda row: isolated(row.subject.firm if row.charge_id else row.subject.learner))
    paid_for = column(_("paid for"), "", lambda row: str(purpose_of(row)))
    rials = column(_("amount (rials)"), "amount", number)
    day = column(_("paid on"), "paid_on", short_date)
    status = column(_("status"), "", payment_status)
    is_sample = column(_("sample"), "", lambda row: purpose_of(row).is_sample)

    def get_visible_rows(self, request: HttpRequest) -> Any:
        return Payment.objects.visible_to(request.user)

    def get_queryset(self, request: HttpRequest) -> Any:
        return self.get_visible_rows(request).with_subject().with_self_recorded()

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, Any] | None = None) -> HttpResponse:
        return super().changelist_view(request, {"is_partial": hides_course_fees(request.user)} | (extra_context or {}))

    def importer(self, request: HttpRequest) -> Any:
        return payments_importer(signed_in_user(request))

    def blank_sheet(self) -> Any:
        return blank_payments()


@admin.register(FeeSchedule)
class FeeScheduleAdmin(FeeChangeAdmin, JalaliModelAdmin, VersionedAdmin):  # type: ignore[misc]  # untyped mixins
    form = FeeScheduleForm
    never = ("delete",)
    fixed = ("year",)
    fields = (
        ("year", "due_on"),
        "network",
        ("micro", "small"),
        ("medium", "large"),
        "newcomers_pay",
        "instructions",
        "instructions_en",
    )
    list_display = ("__str__", "network", "due", "is_sample")
    list_select_related = ("network",)
    own_pages = [path("<int:pk>/mistake/", pages.delete_schedule, name="dues_feeschedule_mistake")]

    due = column(_("due date"), "due_on", short_date)

    def row_url(self, request: HttpRequest, row: FeeSchedule) -> str | None:
        url = f"{reverse('admin:dues_charge_changelist')}?year={row.year}"
        return url if request.user.has_perm("dues.view_charge") else None

    def row_actions(self, request: HttpRequest, row: FeeSchedule) -> list[Link]:
        label = _("Edit") if self.has_change_permission(request, row) else _("Details")
        return [Link(label, reverse("admin:dues_feeschedule_change", args=[row.pk]))]

    def record_actions(self, request: HttpRequest, obj: FeeSchedule) -> list[Action]:
        label = _("Delete: entered by mistake")
        url = reverse("admin:dues_feeschedule_mistake", args=[obj.pk])
        return [Action("mistake", label, url=url, permission="dues.add_feeschedule", is_destructive=True)]

    def get_fields(self, request: HttpRequest, obj: Any = None) -> Any:
        fields = super().get_fields(request, obj)
        return fields if obj else [CONFIRMS_CHARGES, *fields]

    def formfield_for_dbfield(self, db_field: Any, request: HttpRequest, **kwargs: Any) -> Any:
        if db_field.name in Firm.Size.values:
            return RialOrZeroField(label=db_field.formfield().label)
        if db_field.name == "year":
            return JalaliYearField(label=db_field.formfield().label)
        if db_field.name == "newcomers_pay":
            kwargs["required"] = False
        if db_field.name == "network":
            kwargs["help_text"] = _("The network that receives the dues. Add it under Networks first.")
        return super().formfield_for_dbfield(db_field, request, **kwargs)

    def get_changeform_initial_data(self, request: HttpRequest) -> dict[str, Any]:
        """The next year without fees, with the latest year's amounts."""
        current = year_of(today())
        latest = FeeSchedule.objects.first()
        if latest is None:
            return {"year": current, "network": Network.objects.filter(kind=Network.Kind.INCLUSIVE).first()}
        copied = ("network", *Firm.Size.values, "newcomers_pay", "instructions", "instructions_en")
        return {name: getattr(latest, name) for name in copied} | {"year": max(current, latest.year + 1)}

    def save_model(self, request: HttpRequest, obj: FeeSchedule, form: Any, change: bool) -> None:
        super().save_model(request, obj, form, change)
        user = signed_in_user(request)
        services.put_fees_in_force(schedule=obj, by=user, former=form.former, to_everyone=form.applies_to_everyone)
        services.save_charges(charges=form.charges, by=user)
        if not change and missing_charges(obj):
            text = gettext("Some members of that year have left or are suspended, and were not charged.")
            link = f"{reverse('admin:dues_add_charges')}?year={obj.year}"
            messages.warning(request, format_html('{} <a href="{}">{}</a>', text, link, gettext("Add charges")))
