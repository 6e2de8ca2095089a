"""Forms for payments, waivers and the receipts that members send."""

from django import forms
from django.utils.translation import gettext_lazy as _

from filing.file_types import ACCEPTED
from filing.same_payment import SeparatePaymentForm
from persian.forms import JalaliDateField, NormalisedCharField, RialField


class PaymentForm(SeparatePaymentForm):
    amount = RialField(label=_("Amount, in rials"))
    paid_on = JalaliDateField(label=_("Paid on"))
    reference = NormalisedCharField(label=_("Bank reference"), max_length=60, required=False)


class ReceiptForm(PaymentForm):
    upload = forms.FileField(
        label=_("Photo or PDF of the receipt"), required=False, widget=forms.FileInput({"accept": ACCEPTED})
    )


class ReasonForm(forms.Form):
    reason = NormalisedCharField(label=_("Reason"), max_length=200)


class WaiverForm(ReasonForm):
    amount = RialField(label=_("Amount to waive, in rials"))

    field_order = ["amount", "reason"]
