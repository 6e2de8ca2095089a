"""What becomes of dues when two records of a firm are merged."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from dues.models import MONTHS, Charge, Receipt
from members.merging.rules import Merge, OnePer, register


def join_charges(retained: Charge, other: Charge, _merge: Merge) -> None:
    """Payments cannot be edited, so the other charge stays and points to the one for which they now count."""
    Charge.objects.filter(merged_into=other).update(merged_into=retained)
    Charge.objects.filter(pk=other.pk).update(merged_into=retained)
    Receipt.objects.filter(charge=other).update(charge=retained)
    is_behind = Charge.objects.filter(pk=retained.pk, reminder_stage__lt=other.reminder_stage)
    is_behind.update(reminder_stage=other.reminder_stage)  # nobody gets a fourth reminder


def register_rules() -> None:
    register(
        "dues.Charge.firm",
        OnePer(
            fields=("schedule",),
            rank=lambda charge: charge.months or MONTHS,  # the record that joined earlier owes more of the year
            settle=join_charges,
            subject=lambda charge, _other: _("Both were charged: %(dues)s") % {"dues": charge.schedule},
            outcome=gettext_lazy("The fee is charged once, and the payments of both records count towards it."),
        ),
    )
