"""Admin forms for fees, single charges, refunds and exports."""

from collections.abc import Mapping, Sequence
from copy import copy
from typing import Any

from django import forms
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from core.forms.confirming import bind_tick
from core.forms.reasons import reason_field, reason_form
from dues.domain.balances import Account
from dues.forms import PaymentForm
from dues.importing.exports import EXPORTS
from dues.models import Charge, FeeSchedule
from dues.services.charges import chargeable_firms, draft_default_charges, recalculated
from dues.services.surplus import Split, offered_splits, proposed_split, split_labels
from filing.versions import VersionedModelForm
from members.models import Firm
from persian.forms import JalaliDateField, JalaliYearField, NormalisedCharField, RialField, RialOrZeroField
from persian.jalali import today
from persian.numbers import number, rial
from trainings.forms.fee_change import FeeChangeForm

CONFIRMS_CHARGES = "confirms_charges"


class FeeScheduleForm(FeeChangeForm, VersionedModelForm):
    """``charges``: the drafts that were confirmed with a new fee, for a year that has begun."""

    former: FeeSchedule | None = None
    charges: Sequence[Charge] = ()
    confirms_charges = forms.BooleanField(label=_("Charges"), required=False, widget=forms.HiddenInput)

    def clean_newcomers_pay(self) -> str:
        return str(self.cleaned_data["newcomers_pay"] or self.instance.newcomers_pay)

    def clean(self) -> dict[str, Any]:
        super().clean()
        if self.instance.pk:
            self.former = copy(self.instance)
            changed = copy(self.instance)
            for name in self.cleaned_data.keys() & {*Firm.Size.values, "newcomers_pay"}:
                setattr(changed, name, self.cleaned_data[name])
            if members := len(recalculated(changed, self.former)):
                everyone = gettext("Also members already charged (%(count)s), even if they have paid")
                newcomers = gettext("Only members who are charged from now on")
                self.ask_whom(newcomers=newcomers, everyone=everyone % {"count": number(members)})
        return self.cleaned_data

    def full_clean(self) -> None:
        super().full_clean()
        if self.is_bound and not self.instance.pk and not self.errors:
            self.confirm_charges(self.instance)

    def confirm_charges(self, schedule: FeeSchedule) -> None:
        charges = draft_default_charges(schedule)
        if not charges:
            return
        has_begun = schedule.starts_on <= today()
        if has_begun:
            label = gettext("Charge the active members now: %(count)s, for %(amount)s in total")
            self.charges = charges
        else:
            label = gettext("Charge the active members when the year begins: today %(count)s, for %(amount)s in total")
        total = sum(charge.amount or 0 for charge in charges)
        self[CONFIRMS_CHARGES].label = label % {"count": number(len(charges)), "amount": rial(total)}
        shown = [(charge.firm_id, charge.amount) for charge in charges]
        if not bind_tick(self, CONFIRMS_CHARGES, schedule.year, shown):
            self.add_error(CONFIRMS_CHARGES, gettext("Check the number and the total, tick this box and save again."))


class MemberField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        return str(obj) if obj.state == Firm.State.ACTIVE else f"{obj} ({obj.get_state_display()})"


class ChargeForm(forms.Form):
    firm = MemberField(chargeable_firms().order_by("sort_text", "pk"), label=_("Member"))
    amount = RialOrZeroField(
        label=_("Amount, in rials"), required=False, help_text=_("Leave it empty to charge the fee for its size.")
    )


def ask_split(form: forms.Form, splits: Mapping[str, Split], user: User) -> str:
    """Add the question ``split`` and return the posted answer, which the service checks against locked balances."""
    labels = split_labels(splits, names_learners=user.has_perm("trainings.view_enrolment"))
    form.fields["split"] = forms.CharField(
        label=_("How should it be recorded?"),
        required=False,
        initial=proposed_split(splits),
        widget=forms.RadioSelect(choices=list(labels.items())),
    )
    return str(form["split"].data or "")


class TransferForm(PaymentForm):
    """An amount above the balance adds the question ``split``."""

    def __init__(self, *args: Any, account: Account, user: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.account = account
        self.user = user

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if self.errors:
            return data
        if splits := offered_splits(self.account, amount=data["amount"], paid_on=data["paid_on"], user=self.user):
            data["split"] = ask_split(self, splits, self.user)
            self.hides_optional = True
            if data["split"] not in splits:  # the form comes back with the rule's result selected
                self.data = dict(self.data.items()) | {self.add_prefix("split"): proposed_split(splits)}
        return data


class SplitForm(forms.Form):
    hides_optional = True

    def __init__(self, *args: Any, splits: Mapping[str, Split], user: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        ask_split(self, splits, user)


EntryReasonForm = reason_form(_("Reason"), name="reason", max_length=200)


class WaiverForm(forms.Form):
    amount = RialField(label=_("Amount to waive, in rials"))
    reason = reason_field(_("Reason"), max_length=200)


class ChangeFeeForm(WaiverForm):
    amount = RialOrZeroField(label=_("New fee, in rials"))


class RetainForm(WaiverForm):
    amount = RialOrZeroField(label=_("Total that will not be refunded, in rials"))


class RefundForm(forms.Form):
    amount = RialField(label=_("Amount refunded, in rials"))
    paid_on = JalaliDateField(label=_("Refunded on"))
    reference = NormalisedCharField(label=_("Bank reference"), max_length=60, required=False)


class ExportForm(forms.Form):
    kind = forms.ChoiceField(
        label=_("List"), choices=[(key, title) for key, (title, _rows) in EXPORTS.items()], widget=forms.RadioSelect
    )
    year = JalaliYearField(
        label=_("Year"),
        required=False,
        help_text=_("Leave it empty for all years. Payments and refunds count in the year in which they were made."),
    )
