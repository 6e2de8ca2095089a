"""Withheld reasons for reversing payments."""

from collections.abc import Sequence

from actionplans.models import Payment
from filing.withholding import Withheld


def mask_payments(payments: Sequence[Payment], withheld: Withheld) -> Sequence[Payment]:
    """Apply ``Withheld.mask`` to the payments' loaded reversals. Do not save these rows."""
    withheld.mask(payment.reversal for payment in payments if hasattr(payment, "reversal"))
    return payments
