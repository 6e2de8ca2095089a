"""The page that adds a payment's receipt, replaces it, or deletes a wrong upload."""

from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.admin.desks.money import PAYMENTS
from actionplans.admin.desks.money_forms import UploadForm
from actionplans.models import FormerReceipt, Payment
from actionplans.services.receipts import add_receipt, delete_former_file, list_companions, list_slip, replace_receipt
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.forms.reasons import reason_field
from persian.digits import sent_number
from persian.jalali import format_day
from persian.numbers import rial

MAY_CHANGE = "actionplans.add_payment"


class AddReceiptForm(UploadForm):
    also = forms.TypedMultipleChoiceField(
        label=gettext_lazy("Other payments on the same bank slip"),
        coerce=int,
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    hides_optional = ("file",)

    def __init__(self, data: Any = None, files: Any = None, *, payment: Payment, by: User) -> None:
        super().__init__(data, files, by=by)
        self.payment = payment
        if companions := list_companions(payment):
            field: Any = self.fields["also"]
            field.choices = [(row.pk, f"{row.funding.plan}: {rial(row.amount)}") for row in companions]
        else:
            del self.fields["also"]

    def clean(self) -> Any:
        data = super().clean()
        if self.kept_file is None and "file" not in self.errors:
            self.add_error("file", _("Choose a file."))
        return data

    def save(self) -> None:
        add_receipt(payment=self.payment, file=self.kept_file, also=self.cleaned_data.get("also", ()), by=self.by)


class ReplaceReceiptForm(UploadForm):
    """``shown``: the hash of the receipt that the page named, so that no other one is replaced or deleted."""

    shown = forms.CharField(required=False, widget=forms.HiddenInput)
    reason = reason_field(gettext_lazy("Reason"), max_length=200)
    is_wrong_upload = forms.BooleanField(
        label=gettext_lazy("The present file was uploaded by mistake: delete it for good"),
        required=False,
        help_text=gettext_lazy("Only its SHA-256 checksum stays. You can then leave the new file out."),
    )
    hides_optional = ("file",)

    def __init__(self, data: Any = None, files: Any = None, *, payment: Payment, by: User) -> None:
        super().__init__(data, files, by=by)
        self.payment = payment
        self.initial["shown"] = payment.file.sha256 if payment.file else ""

    def save(self) -> None:
        # If it is refused, the page comes back with the receipt that the payment has now.
        self.data = dict(self.data.items()) | {"shown": self.initial["shown"]}
        facts = {name: self.cleaned_data[name] for name in ("shown", "reason", "is_wrong_upload")}
        replace_receipt(payment=self.payment, file=self.kept_file, by=self.by, **facts)


def build_receipt_url(payment: Payment, **query: Any) -> str:
    return reverse("admin:actionplans_payment_receipt", args=[payment.pk], query=query)


def find_way_back(request: HttpRequest, payment: Payment) -> str:
    """``?list=`` holds the search and filters of the list that led here."""
    if "list" in request.GET:
        return reverse("admin:actionplans_payment_changelist", query=QueryDict(request.GET["list"]))
    return reverse(PAYMENTS, args=[payment.funding_id])


@for_who_may(MAY_CHANGE)
def change_receipt(request: HttpRequest, pk: int) -> HttpResponse:
    user = signed_in_user(request)
    payment = get_object_or_404(Payment.objects.visible_to(user).select_related("funding__institution", "file"), pk=pk)
    if "earlier" in request.GET:
        receipt = get_object_or_404(payment.former_receipts, pk=sent_number(request.GET["earlier"]))
        return confirm_file_deletion(request, receipt)
    slip = list_slip(payment)
    amount = sum(row.amount for row in slip if not hasattr(row, "reversal")) or payment.amount
    # A posted form keeps its meaning, even if somebody has added or deleted a receipt since it was opened.
    is_replacing = "shown" in request.POST if request.method == "POST" else payment.file_id is not None
    consequences = [_("Only people who can view payments can open a receipt.")]
    if is_replacing:
        consequences.append(_("They will see your reason, and the earlier file unless you delete it."))
    return confirm_step(
        request,
        model=Payment,
        title=_("Replace the receipt") if is_replacing else _("Add receipt"),
        subject=f"{rial(amount)} · {format_day(payment.paid_on)} · {payment.funding.institution}",
        consequences=consequences,
        details="admin/actionplans/payment/slip.html",
        context={"payment": payment, "slip": slip},
        form_class=partial(ReplaceReceiptForm if is_replacing else AddReceiptForm, payment=payment, by=user),
        save=lambda form: form.save(),
        back=find_way_back(request, payment),
        done=_("Saved."),
    )


def confirm_file_deletion(request: HttpRequest, receipt: FormerReceipt) -> HttpResponse:
    return confirm_step(
        request,
        model=Payment,
        title=_("Delete a wrong upload"),
        subject=receipt.file or receipt.sha256,
        consequences=[_("The file will be deleted. Only its SHA-256 checksum stays.")],
        is_final=True,
        perform=partial(delete_former_file, receipt=receipt, by=signed_in_user(request)),
        back=reverse("admin:actionplans_payment_change", args=[receipt.payment_id]),
        done=_("The file was deleted."),
    )
