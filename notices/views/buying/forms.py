"""Forms for starting a joint purchase, joining it and recording its outcome."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.forms import FigureInput
from notices.domain.senders import Sender
from notices.models import Notice
from persian.figure_fields import FigureField
from persian.forms import JalaliDateField, NormalisedCharField, RialField
from persian.jalali import today


class AmountField(FigureField):
    """A number above zero."""

    widget = FigureInput
    smallest, largest = 0, 10**9 - 1
    default_error_messages = {
        "invalid": gettext_lazy("Enter a number greater than zero, with up to two decimal places.")
    }

    def clean(self, value: Any) -> Any:
        amount = super().clean(value)
        if amount is not None and amount <= 0:
            raise ValidationError(self.error_messages["invalid"], code="invalid")
        return amount


class CallForm(forms.ModelForm):
    """Start a joint purchase. ``asker`` selects the sending firm and its network."""

    use_required_attribute = False

    asker = forms.ChoiceField(label=gettext_lazy("Sender and recipients"))
    amount = AmountField(label=gettext_lazy("Quantity your firm needs"), required=False)
    unit = NormalisedCharField(
        label=gettext_lazy("Unit of measure"),
        help_text=gettext_lazy("For example, licences, devices or litres."),
        max_length=40,
    )
    last_day = JalaliDateField(
        label=gettext_lazy("Deadline"),
        help_text=gettext_lazy(
            "Members can say how much they need until this date. After it, you can see who they are."
        ),
    )
    field_order = ["asker", "title", "text", "unit", "amount"]

    class Meta:
        model = Notice
        fields = ["title", "text", "unit", "last_day"]
        labels = {"title": gettext_lazy("Requirements"), "text": gettext_lazy("Brand, quality and when it is needed")}
        widgets = {"text": forms.Textarea({"rows": 4})}

    def __init__(self, *args: Any, buyers: list[Sender], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.buyers = {buyer.key: buyer for buyer in buyers}
        named: dict[str, Any] = self.fields
        named["asker"].choices = [(buyer.key, buyer.name) for buyer in buyers]
        if len(buyers) == 1:
            named["asker"].widget = forms.HiddenInput()
            named["asker"].initial = buyers[0].key
        firms = [buyer for buyer in buyers if buyer.from_firm]
        named["amount"].required = len(firms) == len(buyers)
        if not firms:
            del self.fields["amount"]

    def clean(self) -> dict[str, Any]:
        """Set the instance's relations before model validation."""
        data = super().clean() or self.cleaned_data
        if buyer := self.buyers.get(data.get("asker", "")):
            row = self.instance
            row.from_firm = buyer.from_firm
            row.from_network = buyer.from_network
            row.to_network = buyer.to_network
            if buyer.from_firm and not data.get("amount") and "amount" not in self.errors:
                self.add_error("amount", _("Enter the quantity your own firm needs."))
        return data


class AmountForm(forms.Form):
    """A member's answer: one number."""

    use_required_attribute = False

    amount = AmountField(label=gettext_lazy("Quantity your firm needs"))

    def __init__(self, *args: Any, unit: str, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["amount"].help_text = _("Unit: %(unit)s") % {"unit": unit}

    def clean(self) -> dict[str, Any]:
        return {"is_coming": True, "people": 0} | self.cleaned_data


class BoughtForm(forms.Form):
    use_required_attribute = False

    bought = NormalisedCharField(
        label=gettext_lazy("What was bought"),
        help_text=gettext_lazy(
            "Participants will see this. Include the supplier, the quantity and how it will be shared out."
        ),
        max_length=300,
        widget=forms.Textarea({"rows": 2}),
    )
    bought_on = JalaliDateField(label=gettext_lazy("Bought on"), initial=today)
    price = RialField(
        label=gettext_lazy("Unit price in rials"),
        help_text=gettext_lazy("Only if you want to share it."),
        required=False,
    )
