"""The kinds of message about dues, and what is checked just before each is sent."""

from django.utils.translation import gettext_lazy as _

from dues.domain.balances import account_of
from dues.domain.settlement import covered_by_credit
from dues.models import Charge, Payment, Receipt
from members.domain.recipients import is_recipient
from post import kinds
from post.models import Message


def acts_for_member(message: Message) -> bool:
    charge = Charge.objects.filter(pk=message.facts["charge"]).select_related("merged_into").first()
    return charge is not None and is_recipient(message.to, (charge.merged_into or charge).firm_id)


def acts_for_firm(message: Message) -> bool:
    return is_recipient(message.to, message.facts["firm"])


def still_counts(message: Message) -> bool:
    return Payment.objects.counting().filter(pk=message.about_id).exists() and acts_for_member(message)


def is_still_rejected(message: Message) -> bool:
    return Receipt.objects.filter(pk=message.about_id, state=Receipt.State.REJECTED).exists() and acts_for_member(
        message
    )


def is_still_pending(message: Message) -> bool:
    return Receipt.objects.pending().filter(pk=message.about_id).exists() and acts_for_member(message)


def is_still_owed(message: Message) -> bool:
    """A reminder names the balance less credit, so it is dropped when that has changed or a receipt has come in."""
    charge = Charge.objects.filter(pk=message.facts["charge"], merged_into=None).first()
    if charge is None or Receipt.objects.pending().filter(charge=charge).exists():
        return False
    is_unchanged = account_of(charge).balance - covered_by_credit([charge.firm_id])[charge] == message.facts["balance"]
    return is_unchanged and is_recipient(message.to, charge.firm_id, members_only=True)


PAYMENT = kinds.register("dues.payment", _("receipt for dues"), check=still_counts)
REVERSAL = kinds.register("dues.reversal", _("reversal of a dues payment"), check=acts_for_member)
REJECTION = kinds.register("dues.rejection", _("rejected bank receipt"), check=is_still_rejected)
REOPENING = kinds.register("dues.reopening", _("reopened bank receipt"), check=is_still_pending)
DELETION = kinds.register("dues.deletion", _("cancelled dues"), check=acts_for_firm)
REMINDER = kinds.register("dues.reminder", _("dues reminder"), check=is_still_owed)
